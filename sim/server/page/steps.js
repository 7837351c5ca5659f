'use strict';
// The best changes to the shown design, as buttons. The search takes longer than the design, so it runs while the page has no other request.

/**
 * A proposed change with everything that it changes, its gains, its price, and its button.
 * @param {Step} step
 * @param {() => void} apply
 */
function step_parts({what, changes, gains, price, doubt}, apply) {
  const changed = changes.map((one, i) => verbatim('span', null, tight(one).replace(' → ', '\u00a0→\u00a0') + (i + 1 < changes.length ? ', ' : '')));
  return [
    el('span', {class: 'what'}, el('b', null, tight(capital(what))), el('span', {class: 'changes'}, changed)),
    el('span', {class: 'effect'}, el('b', null, tight(capital(gains.join(', ')))), el('span', null, tight(capital(price))), el('span', null, doubt)),
    action('Apply', apply, {'aria-label': `Apply: ${reworded(what)}`}),
  ];
}

function steps_part() {
  const first_steps = 3,
    pause_ms = 400, // Another change often follows at once.
    results = recent_answers(), // By the id of the design.
    heading = el('h2', {tabindex: -1}, 'Best changes'),
    body = el('div');
  let timer = null;

  // The button that has the focus is about to be removed.
  const keeping_focus = act => () => {
    heading.focus({preventScroll: true});
    act();
  };
  function search_again() {
    results.set(kept.shown.id, null);
    update();
  }
  function show({answer, errors}) {
    if (!answer)
      return refill(body, show_errors(error_box(), errors), el('p', {class: 'searching'}, 'The search was stopped.', action('Search again', keeping_focus(search_again))));
    const items = answer.steps.map(step => el('li', null, step_parts(step, keeping_focus(() => kept.wanted || change_design(step.change.field, step.change.value))))),
      rest = items.splice(first_steps),
      lack = answer.lacks_remedy ? 'None of the changes tried is certain to remove the ✗. ' : items.length === 0 && 'None of the changes tried helps enough. ';
    refill(
      body,
      lack && el('p', {class: 'hint'}, lack, action('Get advice on other designs', () => open_view('advise', 'with focus'), {class: 'link'})),
      el('ul', null, items),
      rest.length > 0 && el('details', null, el('summary', null, counted(rest.length, 'more change', 'more changes')), el('ul', null, rest)),
    );
    announce('explained', answer);
  }
  async function search() {
    const {id, text} = kept.shown;
    if (kept.view !== 'design' || results.get(id)) return;
    if (running || kept.wanted) return search_soon();
    const result = await ask('explain', {text}, 'Trying changes');
    if (result.cancelled === 'by another request') return search_soon();
    results.set(id, result);
    if (kept.shown.id === id) show(result);
  }
  function search_soon() {
    clearTimeout(timer);
    timer = setTimeout(search, pause_ms);
  }
  function update() {
    if (!kept.shown) return;
    const known = results.get(kept.shown.id);
    if (known) return show(known);
    refill(body, el('p', {class: 'searching'}, 'Trying changes…'));
    search_soon();
  }
  when('shown', update);
  return {node: el('div', {class: 'box steps'}, heading, body), update};
}
