'use strict';
// The view "Design": the fields, the figures with their differences, their reasons, the best changes, the picture, and the designs that were tried.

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

function with_small_unit(figure) {
  const [, before, amount, unit] = figure.match(/^([a-z ]{1,12} )?([\d.,]+) (.{1,20})$/) ?? [];
  return amount ? [before && el('span', null, before), amount + ' ', el('span', null, unit)] : tight(figure);
}

// The verdict on the shown design, and its other alarms. Each view that shows its figures has them.
function design_verdict() {
  const [verdict, others] = [el('p', {class: 'verdict'}), el('div', {class: 'remarks'})];
  when('shown', () => {
    const {kind, text, requirements} = found.run.design_verdict,
      is_judged = kind !== 'met' || requirements > 0,
      others_said = [];
    let words = kind === 'met' && is_judged ? text.replace(/(?<=every requirement)\./, () => `: ${listed(kept.shown.required)}.`) : text;
    // The verdict has the first sentence of an alarm that decides it. It gets the others too, so that each alarm appears once.
    for (const alarm of kept.shown.brief.alarms.filter(one => !text.includes(one))) {
      const [first] = alarm.split(/(?<=\.) /);
      if (text.includes(first)) words = words.replace(first, () => without_options(alarm));
      else others_said.push(without_options(alarm));
    }
    verdict.className = `verdict ${is_judged ? kind : 'undecided'}`;
    verdict.textContent = (is_judged ? `${{met: '✓', undecided: '?'}[kind] ?? '✗'} ` : '') + reworded(expected(words));
    refill(others, alarms(others_said));
  });
  return [verdict, others];
}

function idle_note({note, partitions}) {
  const use_them = partitions && action(`Use ${partitions} partitions`, () => change_design('partitions', String(partitions)));
  return el('p', {class: 'idle'}, verbatim('span', null, note), use_them);
}

const folded_notes = (notes, subject, open) =>
  notes.length > 0 && el('details', {open}, el('summary', null, `${counted(notes.length, 'note', 'notes')} on ${subject}`), notes.map(note => verbatim('p', null, sentence(without_options(note)))));

function incident_note({breakables}) {
  const first = breakables.find(one => one.group === 'Incident');
  return first && el('p', {class: 'assumed'}, 'These figures are for an average year. ', action("Play this scenario's incident", () => break_place(first.on), {class: 'link'}));
}

function design_heading(name) {
  const [verdict, other_alarms] = design_verdict(),
    [letter, title, against] = [el('span', {class: 'letter'}), el('h1'), el('span')],
    pin = action('Pin this design', () => kept.shown && pin_design(kept.shown.id));
  when('shown', ({id, title: words}) => {
    letter.textContent = tried_letter(id);
    title.textContent = words;
  });
  when('compared', () => {
    const is_pinned = kept.pinned === kept.shown.id,
      pinned = kept.shown.recipe.library ? 'Pinned example, to compare with' : 'Pinned: changes are compared with it';
    against.textContent = is_pinned ? pinned : `Compared with ${tried_letter(kept.pinned)}: ${shortened(tried_name(kept.pinned), 50)}`;
    pin.setAttribute('aria-disabled', String(is_pinned));
  });
  return [el('div', {class: 'titled'}, letter, title, name), el('div', {class: 'judged'}, verdict, el('p', {class: 'pinning'}, against, pin)), other_alarms];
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

function design_notes() {
  const node = el('div', {class: 'remarks'});
  when('shown', shown => {
    const {imported, changes} = shown.recipe,
      {growth} = advised_growth(shown.recipe),
      is_new = note => !shown.brief.alarms.some(alarm => alarm.includes(note));
    refill(
      node,
      shown.idle && idle_note(shown.idle),
      incident_note(shown),
      growth && verbatim('p', {class: 'assumed'}, `${growth} This design has the later load.`),
      imported && folded_notes(imported.notes.filter(is_new), 'your files as they were imported', changes.length === 0),
      folded_notes(shown.notes.filter(note => is_new(note) && !imported?.notes.includes(note)), 'the scenario', shown.shows_notes),
    );
  });
  return node;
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
  when('shown', shown => {
    refill(losses, losses_table(shown.brief.losses));
    refill(terms, shown.terms.flatMap(({name, meaning}) => [el('dt', null, name), el('dd', null, sentence(meaning))]));
  });
  when('compared', () => {
    const {alarms: worse, sentences: better} = comparison.differences,
      rows = refill(losses, losses_table(kept.shown.brief.losses)).querySelectorAll('tbody tr');
    refill(safety);
    // Several clusters may each have their own rows, but only the worst one is compared.
    if (found.clusters.length > 1) return refill(safety, worse.map(text => el('p', {class: 'bad'}, tight(text))), better.map(text => el('p', {class: 'good'}, tight(text))));
    kept.shown.joined_losses.forEach((joined, i) => [0, 1].forEach(part => add_differences(rows[i].cells[2 + part], joined.map(r => comparison.losses[2 * r + part]))));
  });
  return [losses, safety, el('details', {class: 'terms'}, el('summary', null, 'What the terms mean'), terms)];
}

function design_tiles() {
  const tiles = el('dl', {class: 'tiles', 'aria-live': 'polite'}),
    tile = ({label, figure, note, is_bad}, i) =>
      el('div', {title: reworded(sentence(kept.shown.terms[i].meaning))}, el('dt', null, label), el('dd', {class: is_bad ? 'value short' : 'value'}, with_small_unit(figure)), el('dd', {class: 'note'}, tight(note)), el('dd', {class: 'change'}));
  when('shown', () => refill(tiles, kept.shown.tiles.map(tile)));
  when('compared', () =>
    tiles.querySelectorAll('.change').forEach((node, i) => {
      const {words, mark} = comparison.differences.lines[i];
      node.className = `change ${mark}`;
      node.textContent = kept.pinned === kept.shown.id ? '' : tight(words);
    }),
  );
  return tiles;
}

// The report's map. It shows one cluster, and too many brokers do not fit on it.
function design_picture() {
  const {picture} = found;
  if (!cluster.places || found.clusters.length > 1) return installation_picture(picture);
  const map = places_map(break_place),
    key = (kind, words) => el('span', null, el('span', {class: 'replica ' + kind}), words),
    elsewhere = picture.zones.filter(zone => !cluster.places.brokers.some(broker => broker.zone === zone.name));
  map.show(after_loss(new Set()), new Set());
  map.node.querySelectorAll('button').forEach(button => button.removeAttribute('aria-pressed'));
  return el(
    'div',
    {class: 'map' + (map.is_crowded ? ' many' : '')},
    map.node,
    el('div', {class: 'legend'}, key('leads', 'leads a partition'), key('', 'follows'), el('span', null, 'Choose a place to break it.')),
    (picture.embedded.length + picture.external.length + elsewhere.length > 0 || picture.backups !== '') && other_parts(picture, elsewhere),
  );
}

// `given` has the parts that the modules make: see start.mjs.
function design_view(given) {
  const picture = el('div', {class: 'picture'}),
    details = details_part(),
    steps = steps_part(),
    parts = [
      el('div', {class: 'summary'}, design_heading(given.name)),
      el('div', {class: 'scorecard'}, design_tiles(), given.assumed, given.deciding, design_notes()),
      el('div', {class: 'reasons'}, reasons_part(), steps.node),
      el('div', {class: 'failures'}, design_losses()),
      el('div', {class: 'results'}, picture, tried_part(), details),
    ];
  for (const part of parts) part.hidden = true;
  when('shown', () => {
    for (const part of parts) part.hidden = false;
    refill(picture, design_picture());
  });
  function enter() {
    settle();
    steps.update();
  }
  return {node: el('div', {class: 'with-sidebar design'}, parts.slice(0, 2), design_sidebar(given), parts.slice(2)), enter};
}
