'use strict';
// The tabs, and what the address shows. A view is {node, enter, leave}.
const views = new Map();

function select_view(name) {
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
}

function show_view(name, focus) {
  select_view(name);
  if (focus) views.get(name).tab.focus();
  if (!kept.shown && !kept.wanted && !['start', 'advise'].includes(name)) open_design(first_recipe(), 'start');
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
      foreign = {what: 'This link does not contain its design. Ask the sender for a link from "Take it away", or for the saved file.'};
    show_errors(notice, is_foreign ? [foreign] : []);
    const is_shown = recipe && kept.shown && !(event && kept.wanted) && recipe_key(recipe) === recipe_key(kept.shown.recipe);
    if (recipe && !is_shown) keep({wanted: {...recipe, origin: 'address'}});
    const asks_first = !recipe && !(is_foreign && kept.shown) && setup.example === setup.usual_example;
    show_view(views.has(view) ? view : asks_first ? 'start' : 'design');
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
