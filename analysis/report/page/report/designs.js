'use strict';
// The section of the designs: the controls, the chart and the table.
const chart_room = 640; // Pixels. With its key and its menus, the chart fits on the screen of a laptop if its panels can shrink enough.
const paper_width = 860; // Pixels. Scaled to the width of A4, the text of the chart has about 8 points.

const tick_box = (label, is_on, choose) =>
  el('label', {class: 'tick'}, el('input', {type: 'checkbox', checked: is_on, onchange: event => choose(event.target.checked)}), label);

function axis_menus(view, update) {
  const is_usual = one => one === view.across || view.panels.includes(one),
    metrics = all_metrics.filter(one => is_usual(one) || varies(one)),
    has_title = one => one.common in metric_titles;
  const option = one => ({
      value: one,
      text: one.title + (one.currency && one.currency !== cost_variable?.currency ? `, ${one.currency}` : ''),
      hint: one.meaning,
    }),
    options = [
      ...metrics.filter(has_title),
      ...all_axes.filter(one => is_usual(one) || one.labels.length > 1),
      ...metrics.filter(one => !has_title(one)),
    ].map(option);
  return [
    menu('Horizontal axis', options, view.across, one => update(() => (view.across = one))),
    ...view.panels.map((up, i) => menu(`Chart ${i + 1}`, options, up, one => update(() => (view.panels[i] = one)))),
  ];
}

function filter_menus(view, update) {
  const values = axis => axis.labels.map((text, value) => ({text, value})).sort((a, b) => axis.positions[a.value] - axis.positions[b.value]),
    any = {text: 'All', value: ''},
    verdicts = Object.keys(verdict_words).filter(verdict => designs.rows.some(row => row.verdict === verdict));
  const held = axis =>
      Object.assign(
        menu(axis.title, values(axis), view.held.get(axis), value => update(() => view.held.set(axis, value))),
        {axis},
      ),
    filter = axis =>
      menu(axis.title, [any, ...values(axis)], '', value => update(() => (value === '' ? view.filters.delete(axis) : view.filters.set(axis, value))));
  return [
    ...conditions.map(held),
    ...all_axes.filter(axis => !axis.condition && axis.labels.length > 1 && designs.kind !== 'comparison').map(filter),
    verdicts.length > 1 &&
      menu(capital(requirement_word) + 's', [any, ...verdicts.map(value => ({value, text: verdict_words[value]}))], '', value =>
        update(() => (view.verdict = value)),
      ),
    designs.counts.shortlist > 0 && designs.rows.some(row => !row.shortlist) && tick_box('Only the shortlist', false, is_on => update(() => (view.only_shortlist = is_on))),
  ].filter(Boolean);
}

// The chosen design comes first, then those with a letter, then the shortlist, each in the order of the chart.
function in_table_order({rows, view, group_of, series}) {
  const rank = row => (series.length > 0 ? 0 : row === chosen_row ? 0 : group_of.has(row) ? 1 : row.shortlist ? 2 : 3),
    place = row => view.across.of(row) ?? Number.MAX_VALUE;
  return [...rows].sort((a, b) => rank(a) - rank(b) || place(a) - place(b));
}

function in_even_parts(list, most) {
  const count = Math.ceil(list.length / most),
    size = Math.ceil(list.length / count);
  return Array.from({length: count}, (_, i) => list.slice(i * size, (i + 1) * size));
}

// The scorecard is too wide for one table. As in the terminal, a figure that all designs share is in a note.
function designs_tables(scene) {
  const {view, rows} = scene,
    has = test => rows.some(test),
    fixed = view.panels.length > 0 ? held_conditions(view) : [],
    // An advice of an earlier release has the whole scorecard of hardly any design.
    scores = all_scores.filter(one => designs.kind !== 'advice' || one.unrecorded < designs.rows.length - 1),
    shared = scores.filter(one => one.texts.length === 1 && designs.rows.length > 1),
    differing = scores.filter(one => !shared.includes(one)),
    metrics = [...new Set([downtime_variable, view.across, ...view.panels])].filter(one => one && !one.is_axis && !scores.some(score => score.metric === one.name.replace('_bytes.', '.')));
  const range = (title, from, to) => {
    const limits = row => [from, to].map(part => downtime_variable.figure(row)[part]),
      text = row => (limits(row).every(is_number) && new Set(limits(row).map(rounded)).size > 1 ? limits(row).map(rounded).join(' to ') : '–');
    return has(row => text(row) !== '–') && {title, unit: downtime_variable.unit, right: true, show: text, value: row => limits(row)[1]};
  };
  const column = one => ({title: one.title, unit: one.unit, right: !one.is_axis || one.has_numbers, show: one.cell, value: one.of});
  const names = [
    scene.named.length > 0 && {title: 'Label', show: row => scene.group_of.get(row)?.letter ?? '', value: row => scene.group_of.get(row)?.letter},
    ...own_axes.filter(axis => (axis.labels.length > 1 || own_axes.length === 1) && !fixed.includes(axis)).map(column),
  ];
  const figures = [
    {title: 'Shortlist', show: row => (row.shortlist ? 'Yes' : 'No'), value: row => !row.shortlist},
    ...differing.filter(one => !is_about_losses(one)).map(score_column),
    ...metrics.flatMap(one =>
      one === downtime_variable
        ? [column(one), range('Range', 'rare', 'frequent'), has(row => row.replications > 0) && range('Simulation noise', 'low', 'high')]
        : [column(one)],
    ),
  ];
  const losses = in_even_parts(differing.filter(is_about_losses).map(score_column), 6),
    table_of = (columns, label, shown = in_table_order(scene)) =>
      table([...names, ...columns].filter(Boolean), shown, {label, sortable: true, chosen: is_ringed, first: 12}),
    alarmed = in_table_order(scene).filter(row => row.alarms.length > 0),
    alarm_column = {title: 'Alarms', show: row => row.alarms.join(' '), value: row => row.alarms.length};
  return [
    el('div', {class: 'scores'}, table_of(figures, 'Table of the designs')),
    alarmed.length > 0 && el('div', {class: 'design-alarms'}, table_of([alarm_column], 'Alarms of the designs', alarmed)),
    losses.length > 0 &&
      el('div', {class: 'design-losses'}, losses_heading('h2'), losses.map((part, i) => table_of(part, `What each failure does to the designs, part ${i + 1}`))),
    shared.length > 0 &&
      el('p', {class: 'notes shared'}, el('b', null, 'These figures are the same in all designs. '), tight(shared.map(one => `${one.title}: ${one.texts[0]}.`).join(' '))),
  ];
}

// Says what the shortlist is, and why the page holds fewer designs than the result.
function designs_notes() {
  const {counts, rows, kind} = designs,
    kept = rows.filter(row => row.shortlist).length,
    of_shortlist = kept === counts.shortlist ? 'the whole shortlist' : `${whole(kept)} of the ${whole(counts.shortlist)} on the shortlist`;
  const sample =
    conditions.length > 0
      ? `a few evenly spread values of each condition, with ${of_shortlist}`
      : of_shortlist + (kept < rows.length ? ', and a sample of the others across all costs' : '');
  const is_advice = kind === 'advice' && counts.with_downtime < counts.all,
    available = is_advice ? counts.with_downtime : counts.all;
  return [
    `The shortlist contains the valid designs that are Pareto-optimal across all figures of the scorecard${conditions.length > 0 ? ', under the same conditions' : ''}. Small differences count as ties.`,
    all_scores.some(one => one.loss && one.unrecorded > 0) &&
      'The result does not record what each loss does to every design. So a design that is not on the shortlist may survive more, or lose less.',
    downtime_variable &&
      rows.some(row => downtime_variable.figure(row).rare !== null) &&
      'The range shows the downtime if failures are rarer or more frequent than assumed.',
    is_advice &&
      `The search priced ${whole(counts.all)} designs. It computed the availability of only ${whole(counts.with_downtime)}, which was enough to find and explain its result. Only these designs can be plotted or shortlisted.`,
    kind === 'advice' &&
      rows.some(row => row.verdict === 'undecided') &&
      'Undecided: the search did not show that the design meets every requirement. It may, for example, sustain the load only while its leaders are balanced.',
    rows.length < available &&
      `This page contains ${whole(rows.length)} of the ${whole(available)} rows: ${sample}. To get all rows, write a .csv or .h5 file with -o.`,
  ].filter(Boolean);
}

function designs_section() {
  const view = first_view();
  if (view.panels.length === 0)
    return (
      designs.rows.length > 0 &&
      wide_section('designs', 'Designs', designs_tables({view, rows: designs.rows, named: [], series: [], group_of: new Map()}))
    );
  let scene = scene_of(view);
  const card = el('div', {class: 'card', hidden: true}),
    chart = el('div', {class: 'figure', role: 'group', 'aria-label': 'Chart of the designs. Arrow keys go from design to design.'}),
    holder = el('div', {class: 'holder'}, chart, card),
    count = el('p', {class: 'count', 'aria-live': 'polite'}),
    rows = el('div'),
    filters = filter_menus(view, update),
    zoom = tick_box('Whole range of costs', false, is_on => update(() => (view.whole_range = is_on)));
  function draw(width = chart.clientWidth) {
    if (width > 0) chart.replaceChildren(figure(scene, {width, room: chart_room, paint: name => `var(--${name})`, on_point: pointing(scene, card)}));
  }
  function update(change) {
    change();
    scene = scene_of(view);
    for (const filter of filters) filter.hidden = filter.axis === view.across;
    zoom.hidden = !scene.can_zoom;
    count.textContent = `${whole(scene.rows.length)} of ${counted(designs.rows.length, conditions.length > 0 ? 'row' : 'design', conditions.length > 0 ? 'rows' : 'designs')}`;
    rows.replaceChildren(...designs_tables(scene).filter(Boolean));
    draw();
  }
  update(() => {});
  on_width(chart, draw);
  addEventListener('beforeprint', () => draw(paper_width));
  addEventListener('afterprint', () => draw());
  const button = (text, onclick) => el('button', {type: 'button', onclick}, text);
  const buttons = el(
    'div',
    {class: 'buttons'},
    button('Save SVG', () => save('.svg', 'image/svg+xml', chart_as_svg(scene))),
    button('Save CSV', () => save('.csv', 'text/csv', rows_as_csv(in_table_order(scene)))),
  );
  return wide_section(
    'designs',
    'Designs',
    el('div', {class: 'controls axes screen'}, axis_menus(view, update), buttons),
    holder,
    el('div', {class: 'controls filters screen'}, filters, zoom, count),
    rows,
    el(
      'div',
      {class: 'notes'},
      designs_notes().map(note => el('p', null, note)),
    ),
  );
}
