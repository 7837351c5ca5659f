'use strict';
// The view "Design": the fields, the figures with their differences, their reasons, the best changes, the picture, and the designs that were tried.

function paste_dialog() {
  async function apply() {
    const [, link] = editor.text().match(/^\s*\S*(#from=\S+)\s*$/) ?? [];
    if (!(await open_design((link && read_address(link).recipe) || {text: editor.text()}, 'paste'))) return;
    if (link) editor.discard();
    dialog.close();
  }
  const editor = text_editor('paste', 'A scenario or Helm values', apply);
  const dialog = el(
    'dialog',
    {'aria-labelledby': 'paste-title'},
    el('h2', {id: 'paste-title'}, 'Paste a scenario or Helm values'),
    el('p', {class: 'hint'}, 'Manifests, Compose files and links to designs work too. Only the values that bear on the answer are kept.'),
    editor.node,
    el('div', {class: 'buttons'}, action('Open', apply, {class: 'action main'}), action('Close', () => dialog.close())),
  );
  editor.base('');
  return dialog;
}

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

function design_sidebar() {
  const library = library_menu(),
    dialog = paste_dialog(),
    form = form_of('design', setup.design_fields, 'hint', change_design),
    several = el('p', {class: 'hint', hidden: true}, 'This scenario has several clusters. Change them in its text, under "Take it away".'),
    errors = error_box();
  form.show(kept.shown?.values ?? []);
  when('shown', () => {
    if (!kept.wanted) form.show(kept.shown.values);
    several.hidden = found.clusters.length === 1;
  });
  when('answered', ({origin, errors: all = []}) => {
    if (!kept.wanted) form.show(kept.shown?.values ?? []);
    show_errors(errors, form.mark(['paste', 'editor', 'advice', 'address'].includes(origin) ? [] : all));
  });
  return el(
    'div',
    {class: 'sidebar'},
    el('div', {class: 'start'}, el('div', {class: 'field'}, el('label', {for: 'library'}, 'Start from'), library), action('Paste…', () => dialog.showModal())),
    errors,
    form.node,
    several,
    dialog,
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
      is_judged = kind !== 'met' || requirements > 0;
    verdict.className = `verdict ${is_judged ? kind : 'undecided'}`;
    verdict.textContent = (is_judged ? `${{met: '✓', undecided: '?'}[kind] ?? '✗'} ` : '') + expected(text);
    refill(others, alarms(kept.shown.brief.alarms.filter(alarm => !text.includes(alarm))));
  });
  return [verdict, others];
}

function idle_note({note, partitions}) {
  const use_them = partitions && action(`Use ${partitions} partitions`, () => change_design('partitions', String(partitions)));
  return el('p', {class: 'idle'}, verbatim('span', null, note), use_them);
}

const folded_notes = (notes, subject, open) =>
  notes.length > 0 && el('details', {open}, el('summary', null, `${counted(notes.length, 'note', 'notes')} on ${subject}`), notes.map(note => verbatim('p', null, sentence(note))));

function import_notes({imported, changes}) {
  const assumed = imported.assumed.filter(one => changes.every(change => change.field !== one.field)).map(one => one.words);
  return [
    assumed.length > 0 && verbatim('p', {class: 'assumed'}, `Assumed, because your text does not say it: ${listed(assumed)}.`),
    folded_notes(imported.notes, 'the imported text', changes.length === 0),
  ];
}

function incident_note({breakables}) {
  const first = breakables.find(one => one.group === 'Incident');
  return first && el('p', {class: 'assumed'}, 'These figures are for an average year. ', action("Play this scenario's incident", () => break_place(first.on), {class: 'link'}));
}

function design_heading() {
  const [verdict, other_alarms] = design_verdict(),
    [letter, title, against, notes] = [el('span', {class: 'letter'}), el('h1'), el('span'), el('div', {class: 'remarks'})],
    safety = el('div', {class: 'safety', 'aria-live': 'polite'}),
    pin = action('Pin this design', () => kept.shown && pin_design(kept.shown.id));
  when('shown', () => {
    const {shown} = kept;
    letter.textContent = tried_letter(shown.id);
    title.textContent = shown.title;
    refill(
      notes,
      shown.idle && idle_note(shown.idle),
      incident_note(shown),
      shown.recipe.imported && import_notes(shown.recipe),
      folded_notes(shown.notes.filter(note => !shown.recipe.imported?.notes.includes(note)), 'the scenario', shown.shows_notes),
    );
  });
  when('compared', () => {
    const is_pinned = kept.pinned === kept.shown.id,
      {alarms: worse, sentences: better} = comparison.differences;
    against.textContent = is_pinned ? 'Pinned: changes are compared with it' : `Compared with ${tried_letter(kept.pinned)}: ${shortened(tried_name(kept.pinned), 40)}`;
    refill(safety, worse.map(text => el('p', {class: 'bad'}, tight(text))), better.map(text => el('p', {class: 'good'}, tight(text))));
    pin.setAttribute('aria-disabled', String(is_pinned));
  });
  return [el('div', {class: 'titled'}, letter, title), el('div', {class: 'judged'}, verdict, el('p', {class: 'pinning'}, against, pin)), safety, other_alarms, notes];
}

function design_tiles() {
  const tiles = el('dl', {class: 'tiles', 'aria-live': 'polite'}),
    tile = ({label, figure, note}) =>
      el('div', null, el('dt', null, label), el('dd', {class: 'value'}, with_small_unit(figure)), el('dd', {class: 'note'}, tight(note)), el('dd', {class: 'change'}));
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

function design_view() {
  const losses = el('div'),
    picture = el('div', {class: 'picture'}),
    details = details_part(),
    steps = steps_part(),
    parts = [
      el('div', {class: 'summary'}, design_heading()),
      el('div', {class: 'scorecard'}, design_tiles()),
      el('div', {class: 'reasons'}, reasons_part(), steps.node),
      el('div', {class: 'failures'}, losses),
      el('div', {class: 'results'}, picture, tried_part(), details),
    ];
  for (const part of parts) part.hidden = true;
  when('shown', () => {
    for (const part of parts) part.hidden = false;
    refill(losses, losses_table(kept.shown.brief.losses));
    refill(picture, design_picture());
  });
  function enter() {
    settle();
    steps.update();
  }
  return {node: el('div', {class: 'with-sidebar design'}, parts.slice(0, 2), design_sidebar(), parts.slice(2)), enter};
}
