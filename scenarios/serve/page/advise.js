'use strict';
// The view "Advise": the requirements, and the decision paper that they lead to.

function advise_view() {
  const form = form_of('advice', setup.advice_fields, 'shown', remember),
    errors = error_box(),
    outdated = el('p', {class: 'errors', role: 'status', hidden: true}, 'This advice is for earlier requirements. Choose "Get advice" for those above.'),
    result = el('div', {class: 'advice'});
  let searches = 0;
  form.show(setup.advice_values.map(one => ({...one, value: kept.requirements?.[one.name] ?? one.value})));
  mark_outdated();

  function mark_outdated() {
    outdated.hidden = !kept.advice || JSON.stringify(kept.advice.requirements) === JSON.stringify(form.values());
  }
  function remember() {
    keep({requirements: form.values()});
    mark_outdated();
  }
  async function change_further() {
    if (await open_design({text: kept.advice.scenario}, 'advice')) open_view('design', 'with focus');
  }
  function show_paper() {
    const {page, command, notes = []} = kept.advice,
      frame = framed_page('Decision paper', page, paper => paper.body.classList.add('first-sheet')),
      more = action('Show the details', toggle_details, {'aria-expanded': 'false'});
    function toggle_details() {
      const is_short = frame.contentDocument.body.classList.toggle('first-sheet');
      more.textContent = is_short ? 'Show the details' : 'Hide the details';
      more.setAttribute('aria-expanded', String(!is_short));
      if (!is_short) after_paint(() => after_paint(() => frame.contentDocument.querySelector('.sheet + .sheet')?.scrollIntoView()));
    }
    refill(
      result,
      el(
        'div',
        {class: 'heading'},
        el('div', null, el('h2', {tabindex: -1}, 'The advice')),
        action('Change this design further', change_further, {class: 'action main'}),
        more,
        action('Print', () => frame.contentWindow.print()),
        action('Save the paper', () => save_file('decision.html', 'text/html', page)),
      ),
      ...notes.map(note => verbatim('p', {class: 'errors', role: 'status'}, sentence(note))),
      frame,
      command_box('Command for this advice', command),
    );
  }
  async function search(event) {
    event.preventDefault();
    const own = ++searches;
    remember();
    show_errors(errors, form.mark());
    const {requirements} = kept,
      {answer, errors: all, cancelled} = await ask('advice', {values: requirements}, 'Pricing designs');
    if (own !== searches) return;
    show_errors(errors, cancelled ? [{what: 'The search was cancelled before it had an answer.'}] : form.mark(all));
    if (!answer) return;
    keep({advice: {...answer, requirements}});
    mark_outdated();
    show_paper();
    result.querySelector('h2').focus({preventScroll: true});
    result.scrollIntoView();
  }
  when('answered', ({origin, errors: all}) => origin === 'advice' && show_errors(errors, all));
  const node = el(
    'div',
    null,
    el('h1', null, 'What do you need?'),
    el('p', {class: 'hint'}, 'nines finds the cheapest installation that meets your requirements. Only the region is required.'),
    el('form', {class: 'requirements', onsubmit: search, oninput: remember}, form.node, errors, el('button', {class: 'action main'}, 'Get advice')),
    outdated,
    result,
  );
  // The paper measures its sheets, so it must be visible when it loads.
  return {node, enter: () => kept.advice && !result.firstChild && show_paper()};
}
