'use strict';
// The view "Design": its fields, notes and table of failures, and the layout of all its parts.

// Its first entry stands for a design that is not in the library, so that the unchanged scenario can be chosen again.
function library_menu() {
  const other = el('option', {value: ''}, 'Library…'),
    option = ({name, title, question}) => verbatim('option', {value: name, title: question}, title),
    group = label => el('optgroup', {label}, setup.library.filter(one => one.group === label).map(option));
  const select = el(
    'select',
    {id: 'library', onchange: () => select.value && open_design({library: select.value}, 'library')},
    other,
    [...new Set(setup.library.map(one => one.group))].map(group),
  );
  function show() {
    if (kept.wanted || !kept.shown) return;
    const {library = '', changes} = kept.shown.recipe,
      example = setup.library.find(one => one.name === library);
    other.textContent = example && changes.length > 0 ? `${example.title}, changed` : 'Library…';
    select.value = example && changes.length === 0 ? library : '';
  }
  when('shown', show);
  when('answered', show);
  return select;
}

function design_sidebar({paste, settings}) {
  const library = library_menu(),
    form = form_of('design', setup.design_fields, 'hint', change_design),
    several = el('p', {class: 'hint', hidden: true}, 'This scenario has several clusters. Change them under "More settings".'),
    errors = error_box();
  form.show(kept.shown?.values ?? []);
  when('shown', () => {
    if (!kept.wanted) form.show(kept.shown.values);
    several.hidden = found.clusters.length === 1;
  });
  when('answered', ({origin, errors: all = []}) => {
    if (!kept.wanted) form.show(kept.shown?.values ?? []);
    show_errors(errors, form.mark(['fields', 'library', 'start', 'tried', 'comparison'].includes(origin) ? all : []));
  });
  return el(
    'div',
    {class: 'sidebar'},
    el('div', {class: 'start'}, el('div', {class: 'field'}, el('label', {for: 'library'}, 'Start from'), library), action('Paste…', paste)),
    errors,
    form.node,
    several,
    settings,
  );
}

// The verdict on the shown design, and its other alarms. Each view that shows its figures has them.
function design_verdict() {
  const [verdict, others] = [el('p', {class: 'verdict'}), el('div', {class: 'remarks'})];
  when('shown', () => {
    const {kind, requirements} = found.run.design_verdict,
      {words, other_alarms} = kept.shown.verdict,
      is_judged = kind !== 'met' || requirements > 0;
    verdict.className = `verdict ${is_judged ? kind : 'undecided'}`;
    verdict.textContent = (is_judged ? `${{met: '✓', undecided: '?'}[kind] ?? '✗'} ` : '') + reworded(expected(words));
    refill(others, alarms(other_alarms));
  });
  return [verdict, others];
}

function idle_note({note, partitions}) {
  const use_them = partitions && action(`Use ${partitions} partitions`, () => change_design('partitions', String(partitions)));
  return el('p', {class: 'idle'}, verbatim('span', null, note), use_them);
}

const folded_notes = (notes, subject, open) =>
  notes.length > 0 && el('details', {open}, el('summary', null, `${counted(notes.length, 'note', 'notes')} on ${subject}`), notes.map(note => verbatim('p', null, sentence(note))));

function incident_note({breakables}) {
  const first = breakables.find(one => one.group === 'Incident');
  return first && el('p', {class: 'assumed'}, 'These figures are for an average year. ', action("Simulate this scenario's incident", () => break_place(first.on), {class: 'link'}));
}

function design_title() {
  const [letter, title] = [el('span', {class: 'letter'}), el('h1')];
  when('shown', (/** @type {Design} */ {id, title: words}) => {
    letter.textContent = tried_letter(id);
    title.textContent = words;
  });
  return el('div', {class: 'titled'}, letter, title);
}

/**
 * A scenario has one load, so the advice that it comes from says how that grows. The later costs hold only for the unchanged design.
 * @param {Recipe} recipe
 */
function advised_growth({text, changes}) {
  const {scenario, growth, later_costs} = kept.advice ?? {},
    has_other_load = changes.some(one => /load|hours|peak/i.test(one.field === 'set' ? one.value : one.field));
  if (!growth || text !== scenario || has_other_load) return {};
  return changes.length === 0 ? {growth, later_costs} : {growth};
}

// Notes on the latest change stand above the tiles, where they are seen. The others follow the first screen.
function design_notes() {
  const [urgent, others] = [el('div', {class: 'remarks'}), el('div', {class: 'remarks'})];
  when('shown', shown => {
    const {imported, changes} = shown.recipe,
      {growth} = advised_growth(shown.recipe),
      is_new = note => !shown.brief.alarms.some(alarm => alarm.includes(note));
    const own = folded_notes(shown.notes.filter(note => is_new(note) && !imported?.notes.includes(note)), 'the scenario', shown.shows_notes);
    refill(urgent, shown.idle && idle_note(shown.idle), shown.shows_notes && own);
    refill(
      others,
      incident_note(shown),
      growth && verbatim('p', {class: 'assumed'}, `${growth} This design is sized for the later load.`),
      imported && folded_notes(imported.notes.filter(is_new), 'your files as they were imported', changes.length === 0),
      !shown.shows_notes && own,
    );
  });
  return {urgent, others};
}

// The table of failures. A cell says what it was in the pinned design, if that differs.
function design_losses() {
  const [losses, terms] = [el('div'), el('dl')],
    safety = el('div', {class: 'safety', 'aria-live': 'polite'});
  // A row may join several failures, which need not have been equal in the pinned design.
  function add_differences(cell, joined) {
    const is_uniform = joined.every(one => one.words === joined[0].words);
    for (const {figure, words, mark} of is_uniform ? joined.slice(0, 1) : joined)
      if (words) cell.append(el('small', {class: `was ${mark}`}, tight(is_uniform ? words : `${figure}: ${words}`)));
  }
  /** @param {object} all */
  function draw_table(all) {
    const rows = refill(losses, losses_table(all)).querySelectorAll('tbody tr');
    for (const {cells} of rows) cells[2].dataset.mark = cells[2].textContent[0];
    return rows;
  }
  when('shown', shown => {
    draw_table(shown.brief.losses);
    refill(terms, shown.terms.flatMap(({name, meaning}) => [el('dt', null, name), el('dd', null, sentence(meaning))]));
  });
  when('compared', () => {
    const {alarms: worse, sentences: better} = comparison.differences,
      rows = draw_table(kept.shown.brief.losses);
    refill(safety);
    if (!comparison?.overview.since_pinned) return;
    // Several clusters may each have their own rows, but only the worst one is compared.
    if (found.clusters.length > 1) return refill(safety, worse.map(text => el('p', {class: 'bad'}, tight(text))), better.map(text => el('p', {class: 'good'}, tight(text))));
    kept.shown.joined_losses.forEach((joined, i) => [0, 1].forEach(part => add_differences(rows[i].cells[2 + part], joined.map(r => comparison.losses[2 * r + part]))));
  });
  return [box_heading('What each failure does', ''), losses, safety, el('details', {class: 'terms'}, el('summary', null, 'What the terms mean'), terms)];
}

/**
 * An imported cluster can have many findings. On a wide screen they lead the sidebar, so that the tiles, the picture
 * and the chart stay visible and show the effect of each fix. Otherwise they follow the title.
 * @type {(findings: HTMLElement, title: HTMLElement, sidebar: HTMLElement) => void}
 */
function place_findings(findings, title, sidebar) {
  const narrow = matchMedia('(max-width: 900px)'); // The breakpoint of shell.css
  function place() {
    const is_beside = Boolean(kept.shown?.recipe.imported) && !narrow.matches;
    if (findings.parentNode && is_beside === sidebar.contains(findings)) return; // Moving them would drop the focus.
    if (is_beside) sidebar.prepend(findings);
    else title.after(findings);
  }
  when('shown', place);
  when('answered', (/** @type {Ended} */ {origin}) => ['paste', 'file'].includes(origin) && sidebar.scrollTo(0, 0));
  narrow.addEventListener('change', place);
}

// `given` has the parts that the modules make: see start.mjs.
function design_view(given) {
  const notes = design_notes(),
    steps = steps_part(),
    title = design_title(),
    sidebar = design_sidebar(given);
  place_findings(given.findings, title, sidebar);
  const first_screen = el(
    'div',
    {class: 'summary'},
    title,
    el('div', {class: 'judged'}, given.verdict, given.name),
    notes.urgent,
    given.tiles.main,
    given.pinning,
    el('div', {class: 'overview'}, given.picture, given.chart),
    given.assumed,
  );
  const rest = el(
    'div',
    {class: 'results'},
    given.deciding,
    notes.others,
    given.tiles.others,
    el('div', {class: 'why'}, el('div', {class: 'box failures'}, design_losses()), el('div', {class: 'reasons'}, reasons_part(), steps.node)),
    given.tried,
    details_part(),
  );
  first_screen.hidden = rest.hidden = true;
  when('shown', () => (first_screen.hidden = rest.hidden = false));
  function enter() {
    settle();
    given.survey_soon();
    steps.update();
  }
  return {node: el('div', {class: 'with-sidebar design'}, first_screen, sidebar, rest), enter};
}
