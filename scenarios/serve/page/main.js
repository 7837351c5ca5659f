'use strict';
// The tabs, and the start of the page. A view is {node, enter, leave}.
const views = new Map();

function show_view(name, focus) {
  if (name !== kept.view) {
    views.get(kept.view).leave?.();
    scrollTo(0, 0);
  }
  keep({view: name});
  for (const [one, {tab, panel}] of views) {
    panel.hidden = one !== name;
    tab.tabIndex = one === name ? 0 : -1;
    tab.setAttribute('aria-selected', String(one === name));
  }
  if (focus) views.get(name).tab.focus();
  views.get(name).enter();
}

function open_view(name, focus) {
  show_view(name, focus);
  write_address('pushState');
}

function add_view(name, title, view) {
  function step(event) {
    const names = [...views.keys()],
      by = {ArrowRight: 1, ArrowLeft: names.length - 1}[event.key];
    if (by) open_view(names[(names.indexOf(name) + by) % names.length], 'with focus');
  }
  const tab = el('button', {type: 'button', role: 'tab', id: `tab-${name}`, 'aria-controls': name, onclick: () => open_view(name), onkeydown: step}, title),
    panel = el('div', {role: 'tabpanel', id: name, 'aria-labelledby': tab.id, hidden: true}, view.node);
  views.set(name, {...view, tab, panel});
  document.getElementById('tabs').append(tab);
  document.getElementById('views').append(panel);
}

const first_recipe = () => ({...(setup.example ? {library: setup.example} : {text: setup.text}), changes: []});

// Shows what the address names, now and after Back or Forward. `notice` says why a design cannot be shown.
function follow_address(notice) {
  // After a reload, there is no `event`, and a change that was not answered yet is asked for again.
  function follow(event) {
    const {view, recipe, is_foreign} = read_address(),
      foreign = {what: 'This link does not contain its design, which came from a file, a text or an advice. Ask for the saved scenario, and paste it here.'};
    show_errors(notice, is_foreign ? [foreign] : []);
    const is_shown = recipe && kept.shown && !(event && kept.wanted) && recipe_key(recipe) === recipe_key(kept.shown.recipe);
    if (recipe && !is_shown) keep({wanted: {...recipe, origin: 'address'}});
    else if (!kept.shown) keep({wanted: {...first_recipe(), origin: 'start'}});
    show_view(views.has(view) ? view : 'design');
    if (kept.wanted) settle();
    else write_address('replaceState');
  }
  when('answered', ({origin, errors, cancelled}) => {
    if (origin === 'start') return;
    const reasons = origin === 'address' ? errors : [];
    show_errors(notice, reasons?.map(({what}) => ({what: `The design of this link cannot be opened: ${what}`})));
    if (origin !== 'address' || !(errors || cancelled)) return;
    if (kept.shown) write_address('replaceState');
    else open_design(first_recipe(), 'start');
  });
  addEventListener('popstate', follow);
  follow();
}

async function start_page() {
  // A copy that the browser has saved contains the elements of that moment.
  for (const id of ['tabs', 'work', 'views']) refill(document.getElementById(id));
  const main = document.getElementById('views'),
    {answer, errors} = await ask('start', {}, 'Starting');
  if (!answer) return main.append(show_errors(error_box(), errors));
  setup = answer;
  recall(setup.key);
  main.append(el('p', {id: 'forgetful', class: 'errors', hidden: true}, 'The browser does not store this page, so a reload loses your changes.'));
  const notice = main.appendChild(Object.assign(error_box(), {id: 'notice'}));
  add_view('design', 'Design', design_view());
  add_view('break', 'Break it', break_view());
  add_view('advise', 'Advise', advise_view());
  add_view('take', 'Take it away', take_view());
  if (kept.shown) show_design();
  follow_address(notice);
}
start_page();
