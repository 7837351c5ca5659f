'use strict';
// The view "Advise": the requirements, and the decision paper that they lead to. The advised design becomes the shown one.

// `form` is that of requirements.mjs.
function advise_view(form) {
  const errors = error_box(),
    outdated = el('p', {class: 'errors', role: 'status', hidden: true}, 'This advice is for earlier requirements. Click "Get advice" to update it.'),
    result = el('div', {class: 'advice'});
  let is_searching = false;
  mark_outdated();

  function mark_outdated() {
    outdated.hidden = !kept.advice || JSON.stringify(kept.advice.requirements) === JSON.stringify(form.values());
    if (!kept.advice) refill(result);
  }
  const go_to = view => async () => (await open_design({text: kept.advice.scenario}, 'advice')) && open_view(view, 'with focus');
  function show_paper() {
    const {page, command, scenario, has_helm, notes = []} = kept.advice,
      save_errors = error_box();
    const next = el(
      'div',
      {class: 'buttons'},
      action('Change this design further', go_to('design'), {class: 'action main'}),
      action('Compare with my designs', go_to('compare')),
      action('Save the scenario', () => save_file(setup.file, 'text/yaml', scenario)),
      has_helm && action('Save Helm values', () => save_made_file('nines-values.yaml', 'text/yaml', 'helm', scenario, save_errors)),
    );
    const warnings = notes.map(note => verbatim('p', {class: 'errors', role: 'status'}, sentence(note)));
    refill(result, paper_part('The advice', page, next, save_errors, ...warnings), command_box('Command for this advice', command));
  }
  async function search(event) {
    event?.preventDefault();
    if (is_searching) return;
    is_searching = true;
    await undisturbed(get_advice, '#advise .advice');
    is_searching = false;
    if (outdated.hidden) result.querySelector('h2')?.focus({preventScroll: true});
  }
  async function get_advice() {
    const requirements = form.values();
    keep({has_own_requirements: true});
    show_errors(errors, form.mark());
    await settle();
    const {answer, errors: all, cancelled} = await ask('advice', {values: requirements}, 'Pricing designs');
    show_errors(errors, cancelled ? [{what: 'The search was cancelled before it finished.'}] : form.mark(all));
    if (!answer) return node.querySelector('form .errors p')?.scrollIntoView({block: 'center'});
    const is_shown = await open_design({text: answer.scenario}, 'advice');
    keep({advice: {...answer, requirements, has_helm: is_shown && kept.shown.without_helm === ''}});
    mark_outdated();
    if (kept.view !== 'advise') return refill(result);
    show_paper();
    result.scrollIntoView();
  }
  when('required', mark_outdated);
  when('asked for advice', search);
  when('answered', ({origin, errors: all}) => origin === 'advice' && show_errors(errors, all));
  const node = el(
    'div',
    null,
    el('h1', null, 'What do you need?'),
    el('p', {class: 'hint'}, 'nines searches for the cheapest installation that meets your requirements. Choose a cloud and a region, or describe your data centres and machines. All other fields are optional.'),
    el('form', {class: 'requirements', onsubmit: search}, form.node, errors, el('button', {class: 'action main'}, 'Get advice')),
    outdated,
    result,
  );
  // The paper measures its sheets, so it must be visible when it loads.
  return {node, enter: () => kept.advice && !result.firstChild && show_paper()};
}
