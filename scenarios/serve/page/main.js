'use strict';
// The tabs, and the start of the page. A view is {node, enter, leave}.
const views = new Map();

function show_view(name, focus) {
  views.get(kept.view).leave?.();
  keep({view: name});
  for (const [one, {tab, panel}] of views) {
    panel.hidden = one !== name;
    tab.tabIndex = one === name ? 0 : -1;
    tab.setAttribute('aria-selected', String(one === name));
  }
  if (focus) views.get(name).tab.focus();
  scrollTo(0, 0);
  views.get(name).enter();
}

function add_view(name, title, view) {
  function step(event) {
    const names = [...views.keys()],
      by = {ArrowRight: 1, ArrowLeft: names.length - 1}[event.key];
    if (by) show_view(names[(names.indexOf(name) + by) % names.length], 'with focus');
  }
  const tab = el('button', {type: 'button', role: 'tab', id: `tab-${name}`, 'aria-controls': name, onclick: () => show_view(name), onkeydown: step}, title),
    panel = el('div', {role: 'tabpanel', id: name, 'aria-labelledby': tab.id, hidden: true}, view.node);
  views.set(name, {...view, tab, panel});
  document.getElementById('tabs').append(tab);
  document.getElementById('views').append(panel);
}

async function start_page() {
  const main = document.getElementById('views'),
    {answer, errors} = await ask('start', {}, 'Starting');
  if (!answer) return main.append(show_errors(error_box(), errors));
  setup = answer;
  recall(setup.key);
  main.append(el('p', {id: 'forgetful', class: 'errors', hidden: true}, 'The browser does not store this page, so a reload loses your changes.'));
  add_view('design', 'Design', design_view());
  add_view('break', 'Break it', break_view());
  add_view('advise', 'Advise', advise_view());
  add_view('take', 'Take it away', take_view());
  if (kept.shown) show_design();
  else if (!kept.wanted) keep({wanted: {text: setup.text, changes: [], origin: 'start'}});
  show_view(kept.view);
}
start_page();
