'use strict';
// The view "Design": the fields, the figures with their differences, the picture, and the designs that were tried.

function paste_dialog() {
  const apply = async () => (await open_design({text: editor.text()}, 'paste')) && dialog.close(),
    editor = text_editor('paste', 'A scenario or Helm values', apply);
  const dialog = el(
    'dialog',
    {'aria-labelledby': 'paste-title'},
    el('h2', {id: 'paste-title'}, 'Paste a scenario or Helm values'),
    el('p', {class: 'hint'}, 'Manifests and Compose files work too. Only the values that bear on the answer are kept.'),
    editor.node,
    el('div', {class: 'buttons'}, action('Open', apply, {class: 'action main'}), action('Close', () => dialog.close())),
  );
  editor.base('');
  return dialog;
}

function design_sidebar() {
  const {library: examples} = setup;
  const library = el(
      'select',
      {id: 'library', onchange: () => library.value && open_design({library: library.value}, 'library')},
      el('option', {value: ''}, 'Library…'),
      examples.map(({value, text}) => verbatim('option', {value, title: text}, value)),
    ),
    dialog = paste_dialog(),
    form = form_of('design', setup.design_fields, 'hint', change_design),
    several = el('p', {class: 'hint', hidden: true}, 'This scenario has several clusters. Change them in its text, under "Take it away".'),
    errors = error_box();
  form.show(kept.shown?.values ?? []);
  when('shown', () => {
    if (!kept.wanted) form.show(kept.shown.values);
    several.hidden = found.clusters.length === 1;
  });
  when('answered', ({origin, changes, errors: all = []}) => {
    if (origin !== 'library') library.value = '';
    if (!kept.wanted) form.show(kept.shown?.values ?? []);
    const at_field = origin === 'fields' ? all.map(error => ({...error, source: changes.at(-1).field})) : all;
    show_errors(errors, form.mark(['paste', 'editor', 'advice'].includes(origin) ? [] : at_field));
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
    refill(others, alarms(kept.shown.brief.alarms.filter(alarm => alarm !== text)));
  });
  return [verdict, others];
}

function design_summary() {
  const [verdict, other_alarms] = design_verdict(),
    [title, tiles, against, notes] = [el('h1'), el('dl', {class: 'tiles', 'aria-live': 'polite'}), el('span'), el('div', {class: 'remarks'})],
    safety = el('div', {class: 'safety', 'aria-live': 'polite'}),
    pin = action('Pin this design', () => kept.shown && change_tried({pinned: kept.shown.id}));
  when('shown', () => {
    const {shown} = kept,
      tile = ({label, figure, note}) =>
        el('div', null, el('dt', null, label), el('dd', {class: 'value'}, with_small_unit(figure)), el('dd', {class: 'note'}, tight(note)), el('dd', {class: 'change'}));
    title.textContent = shown.title;
    refill(tiles, shown.tiles.map(tile));
    refill(
      notes,
      shown.notes.length > 0 &&
        el('details', {open: shown.shows_notes}, el('summary', null, counted(shown.notes.length, 'note', 'notes') + ' on the scenario'), shown.notes.map(note => verbatim('p', null, sentence(note)))),
    );
  });
  when('compared', () => {
    const is_pinned = kept.pinned === kept.shown.id;
    against.textContent = is_pinned ? 'This design is pinned. Change it to see the differences.' : `Compared with the pinned design (${tried_name(kept.pinned)})`;
    const {alarms: worse, sentences: better} = comparison.differences;
    refill(safety, worse.map(text => el('p', {class: 'bad'}, tight(text))), better.map(text => el('p', {class: 'good'}, tight(text))));
    pin.setAttribute('aria-disabled', String(is_pinned));
    tiles.querySelectorAll('.change').forEach((node, i) => {
      const {words, mark} = comparison.differences.lines[i];
      node.className = `change ${mark}`;
      node.textContent = is_pinned ? '' : tight(words);
    });
  });
  return el('div', {class: 'summary'}, title, verdict, safety, tiles, el('p', {class: 'pinning'}, against, pin), other_alarms, notes);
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
    whole_answer = el('div', {class: 'whole-answer'}),
    results = el('div', {class: 'results'}, losses, picture, tried_part(), whole_answer),
    summary = design_summary();
  summary.hidden = results.hidden = true;
  when('shown', () => {
    summary.hidden = results.hidden = false;
    refill(losses, losses_table(kept.shown.brief.losses));
    refill(picture, design_picture());
    refill(whole_answer, el('h2', null, 'The answer in words'), found.question && verbatim('p', {class: 'hint'}, `${found.name}: ${found.question}`), lines(kept.shown.brief.lines));
  });
  return {node: el('div', {class: 'with-sidebar design'}, summary, design_sidebar(), results), enter: settle};
}
