'use strict';
// One panel of the chart of designs. Colours and fonts are attributes, not classes, so that the saved SVG needs no style sheet. `paint` maps the name
// of a colour to its value.

const chart_text = (x, y, text, attributes) => svg('text', {x: +x.toFixed(1), y: +y.toFixed(1), ...attributes}, text);
const halo = paint => ({stroke: paint('paper'), 'stroke-width': 4, 'stroke-linejoin': 'round', 'paint-order': 'stroke'});

// The shape says whether a design works and meets its expectations. It is filled if the design is on the shortlist.
function mark_shape(x, y, {verdict: judged, shortlist, works = true}, paint, tone, radius = shortlist ? 5.5 : 4) {
  const verdict = works ? judged : 'failed',
    colour = paint(tone ?? {failed: 'lost', undecided: 'soft'}[verdict] ?? 'works'),
    look = {
      fill: shortlist ? colour : paint('paper'),
      stroke: shortlist ? paint('paper') : colour,
      'stroke-width': shortlist ? 1 : 1.4,
      opacity: shortlist ? null : 0.75,
    };
  const corners = {
    failed: [
      [-1.1, -0.8],
      [1.1, -0.8],
      [0, 1.2],
    ],
    undecided: [
      [-1.2, 0],
      [0, -1.2],
      [1.2, 0],
      [0, 1.2],
    ],
  }[verdict];
  if (!corners) return svg('circle', {cx: x.toFixed(1), cy: y.toFixed(1), r: radius, ...look});
  return svg('polygon', {points: corners.map(([dx, dy]) => `${(x + dx * radius).toFixed(1)},${(y + dy * radius).toFixed(1)}`).join(' '), ...look});
}
const ring = (x, y, paint, radius = 9.5) =>
  svg('circle', {cx: x.toFixed(1), cy: y.toFixed(1), r: radius, fill: 'none', stroke: paint('ink'), 'stroke-width': 2});
const is_ringed = row => row === chosen_row || row.best || Boolean(board_row_of(row)?.standing);
const is_recommended = () => ['passed', 'none'].includes(chosen_row.verdict) && (chosen_row.works || designs.kind === 'advice');
function chosen_word() {
  const board = designs.answer?.board,
    first = board?.rows.find(row => row.standing && board.headline.startsWith(row.standing));
  return designs.chosen_word ?? first?.standing ?? (is_recommended() ? 'Recommended' : 'Closest');
}
const standing_of = row => (row === chosen_row ? chosen_word() : !row.best && board_row_of(row)?.standing);

const title_with_unit = (variable, scale) => [scale.unit, scale.is_log && 'log scale', scale.is_cut && 'not from 0'].filter(Boolean).join(', ');

// The scales of a panel, and the area inside its ticks and titles.
function panel_frame(scene, up, box) {
  const {across} = scene.view,
    rows = scene.plotted.filter(row => up.of(row) !== null),
    all = {across: lines_on(across, scene.rows), up: lines_on(up, scene.rows)},
    values = list => list.map(line => line.value);
  const horizontal = scale_of(across, rows.length > 0 ? rows : scene.plotted, values(all.across), box.width < 460 ? 4 : 6),
    vertical = scale_of(up, rows, values(all.up), box.height < 260 ? 3 : 5);
  // -1 if a line lies before the start of its axis, 1 if it lies beyond the end.
  const side = (scale, line) => (scale.share(line.value) > 1.001) - (scale.share(line.value) < -0.001),
    at_side = (list, scale, wanted) => list.filter(line => side(scale, line) === wanted),
    [below, inside_up, above] = [-1, 0, 1].map(wanted => at_side(all.up, vertical, wanted)),
    [left, inside_across, right] = [-1, 0, 1].map(wanted => at_side(all.across, horizontal, wanted)),
    lines = {across: inside_across, up: inside_up, above, below, left, right};
  const margin = Math.min(box.width / 3, Math.max(36, ...vertical.ticks.map(tick => text_width(tick.text)))) + 10,
    area = {left: box.x + margin, right: box.x + box.width - 4, top: box.y + 32, bottom: box.y + box.height - (box.has_title_below ? 42 : 24)};
  const x = value => area.left + horizontal.share(value) * (area.right - area.left),
    y = value => area.bottom - vertical.share(value) * (area.bottom - area.top);
  return {box, area, across, up, rows, lines, horizontal, vertical, x, y, point: row => ({x: x(across.of(row)), y: y(up.of(row))})};
}

// The zigzag at the start of an axis that does not start at 0.
const axis_break = (x, y, kind, paint) =>
  svg(
    'g',
    {class: `break ${kind}`, transform: `translate(${x} ${y}) rotate(${kind === 'vertical' ? -90 : 0})`},
    svg('path', {d: 'M4,0h12', stroke: paint('paper'), 'stroke-width': 3}),
    svg('path', {d: 'M0,0h4l3,-4l6,8l3,-4h4', fill: 'none', stroke: paint('soft'), 'stroke-width': 1.3}),
  );

function panel_axes({box, area, across, up, horizontal, vertical, x, y}, paint) {
  const soft = {fill: paint('soft')},
    room = across.is_axis ? Math.max(90, (area.right - area.left) / Math.max(1, horizontal.ticks.length) - 12) : Infinity;
  const below = horizontal.ticks.map(tick => {
    const text = fitted(tick.text, room),
      half = text_width(text) / 2;
    return {text, half, at: x(tick.value), centre: Math.min(Math.max(x(tick.value), box.x + half), box.x + box.width - half)};
  });
  const beside = vertical.ticks.map(tick => ({text: fitted(tick.text, area.left - box.x - 9), at: y(tick.value)}));
  const title = fitted(up.title, box.width - 4, 600, 15),
    after = box.x + text_width(title, 600, 15) + 8,
    unit = title_with_unit(up, vertical);
  return [
    chart_text(box.x, box.y + 15, title, {fill: paint('ink'), 'font-size': 15, 'font-weight': 600, class: 'panel-title'}),
    after + text_width(unit) <= box.x + box.width && chart_text(after, box.y + 15, unit, soft),
    ...readable_ticks(beside, tick => [tick.at - 9, tick.at + 9]).flatMap(tick => [
      svg('line', {x1: area.left, x2: area.right, y1: tick.at, y2: tick.at, stroke: paint('line')}),
      chart_text(area.left - 8, tick.at + 4, tick.text, {...soft, 'text-anchor': 'end', class: 'tick-vertical'}),
    ]),
    svg('line', {
      x1: area.left,
      x2: area.right,
      y1: area.bottom,
      y2: area.bottom,
      stroke: paint('other'),
      class: 'axis',
      'data-top': area.top,
      'data-log': [horizontal.is_log && 'horizontal', vertical.is_log && 'vertical'].filter(Boolean).join(' '),
    }),
    vertical.is_cut && axis_break(area.left, area.bottom, 'vertical', paint),
    horizontal.is_cut && axis_break(area.left + 6, area.bottom, 'horizontal', paint),
    ...readable_ticks(below, tick => [tick.centre - tick.half - 5, tick.centre + tick.half + 5]).flatMap(tick => [
      svg('line', {x1: tick.at, x2: tick.at, y1: area.bottom, y2: area.bottom + 4, stroke: paint('other')}),
      chart_text(tick.centre, area.bottom + 20, tick.text, {...soft, 'text-anchor': 'middle', class: 'tick-horizontal'}),
    ]),
    box.has_title_below &&
      chart_text(
        area.right,
        area.bottom + 38,
        fitted([across.title, title_with_unit(across, horizontal)].filter(Boolean).join(', '), box.width - 8),
        {
          fill: paint('ink'),
          'text-anchor': 'end',
          class: 'across-title',
        },
      ),
  ];
}

// The requirements as dashed lines, and their labels. One that lies outside the chart has only a label, at that edge.
function panel_limits({area, lines, x, y}, placer, paint, is_main) {
  const dashed = {class: 'limit', stroke: paint('ink'), 'stroke-dasharray': '5 4', 'stroke-width': 1.2},
    strokes = [],
    labels = [];
  function label(text, corners, kind = 'limit-label') {
    const width = text_width(text),
      box = placer.take(corners(width).map(([left, top], i) => ({x: left, y: top, width, height: line_height, penalty: i / 4})));
    if (box) labels.push(chart_text(box.x, box.y + 13, text, {class: kind, fill: paint('ink'), ...halo(paint)}));
  }
  const starts = width => [area.left + 12, area.right - width - 2, (area.left + area.right - width) / 2],
    from_top = count => Array.from({length: count}, (_, row) => area.top - 6 + line_height * row),
    from_bottom = count => Array.from({length: count}, (_, row) => area.bottom - 3 - line_height * (row + 1)),
    at_edge = (text, lefts, tops) => label(fitted(text, area.right - area.left - 14), width => tops.flatMap(top => lefts(width).map(left => [left, top])), 'outside');
  for (const line of lines.above) at_edge(`↑ Above the chart: ${line.text}`, starts, from_top(4));
  for (const line of lines.below) at_edge(`↓ Below the chart: ${line.text}`, starts, from_bottom(4));
  for (const line of is_main ? lines.left : []) at_edge(`← Off the chart: ${line.text}`, () => [area.left + 12], from_top(8));
  for (const line of is_main ? lines.right : []) at_edge(`Off the chart: ${line.text} →`, width => [area.right - width - 2], from_top(8));
  for (const line of lines.up) {
    const at = y(line.value);
    strokes.push(svg('line', {x1: area.left, x2: area.right, y1: at, y2: at, ...dashed}));
    label(line.text, width =>
      [area.right - width - 2, (area.left + area.right - width) / 2, area.left + 4].flatMap(left => [
        [left, at - line_height - 1],
        [left, at + 2],
      ]),
    );
  }
  for (const line of lines.across) {
    const at = x(line.value);
    strokes.push(svg('line', {x1: at, x2: at, y1: area.top, y2: area.bottom, ...dashed}));
    if (is_main) label(line.text, width => [0, 1, 2, 3].flatMap(row => [at + 5, at - width - 5].map(left => [left, area.top + 2 + 22 * row])));
  }
  return {strokes, labels};
}

// The lines of a sweep along one axis, or the steps of the shortlist. Each has its corners and its attributes.
function panel_paths(scene, frame, paint) {
  const {across, up, area, point} = frame;
  if (scene.series.length === 0) {
    const steps = steps_of(frame.rows, across, up).map(point),
      edge = across.better === 'lower' ? area.right : area.left,
      corners = steps.flatMap((step, i) => [step, {x: steps[i + 1]?.x ?? edge, y: step.y}]);
    return steps.length === 0 ? [] : [{corners, look: {class: 'frontier', stroke: paint('works'), 'stroke-width': 1.5, opacity: 0.55}, weight: 1.5}];
  }
  if (!across.has_numbers && scene.series.length === 1) return [];
  return [...scene.series].reverse().map(one => {
    const tone = one.tone ?? (scene.series.length === 1 ? 'works' : 'line'),
      look = {class: 'series', stroke: paint(tone), 'stroke-width': tone === 'line' ? 1 : 2};
    return {corners: one.rows.filter(row => up.of(row) !== null).map(point), look, weight: tone === 'line' ? 0 : 1.5};
  });
}

const path_shape = ({corners, look}) =>
  svg('path', {
    d: corners.map(({x, y}, i) => `${i ? 'L' : 'M'}${x.toFixed(1)},${y.toFixed(1)}`).join(''),
    fill: 'none',
    'stroke-linejoin': 'round',
    ...look,
  });

// Points along a line, which labels should not cover.
function marks_along({corners, weight}) {
  return corners.slice(1).flatMap((to, i) => {
    const from = corners[i],
      count = weight > 0 ? Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / 6) : 0;
    return Array.from({length: count}, (_, n) => ({
      x: from.x + ((to.x - from.x) * n) / count,
      y: from.y + ((to.y - from.y) * n) / count,
      radius: 1,
      weight,
    }));
  });
}

// The named designs in sets whose points touch. The set with the chosen design comes first.
function touching_designs(scene, frame) {
  const sets = [],
    distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);
  for (const row of scene.named.map(group => group.rows[0]).filter(one => frame.rows.includes(one))) {
    const near = sets.find(([first]) => distance(frame.point(first), frame.point(row)) < 11);
    if (near) near.push(row);
    else sets.push([row]);
  }
  return sets.sort((a, b) => b.includes(chosen_row) - a.includes(chosen_row));
}

// Letters for the named designs and lines. The main panel also says in words which designs the headline names, and names the steps where there is room.
function panel_labels(scene, frame, placer, paint, is_main) {
  const nodes = [];
  // `most` is the highest penalty of a place that is still good enough.
  function label(row, head, {after = '', below = '', tone = 'ink', most} = {}) {
    const at = {...frame.point(row), radius: is_ringed(row) ? 11 : 6},
      width = Math.max(text_width(head, 600) + (after && 6 + text_width(after)), text_width(below)),
      box = placer.near(at, width, line_height * (below ? 2 : 1), most);
    if (!box) return false;
    const end = {x: Math.min(Math.max(at.x, box.x), box.x + box.width), y: Math.min(Math.max(at.y, box.y), box.y + box.height)},
      start = at.radius / Math.hypot(end.x - at.x, end.y - at.y),
      look = {class: 'label', fill: paint('soft'), ...halo(paint)};
    const parts = [[head, {fill: paint(tone), 'font-weight': 600}], ...(after ? [[after, {}]] : [])];
    if (box.x + width / 2 < at.x) parts.reverse(); // The letter stands next to its point.
    nodes.push(
      box.is_far && svg('line', {x1: at.x + (end.x - at.x) * start, y1: at.y + (end.y - at.y) * start, x2: end.x, y2: end.y, stroke: paint('soft')}),
      svg(
        'text',
        {x: box.x.toFixed(1), y: (box.y + 13).toFixed(1), ...look},
        parts.map(([text, style], i) => svg('tspan', {dx: i ? 6 : null, ...style}, text)),
      ),
      below !== '' && chart_text(box.x, box.y + 13 + line_height, below, look),
    );
    return true;
  }
  const shown = new Set(frame.rows),
    has_lines = scene.series.length > 0,
    room = 0.7 * (frame.area.right - frame.area.left),
    steps = is_main ? steps_of(frame.rows, frame.across, frame.up) : [];
  // Designs with letters of their own often lie close together. They share a label, and a label that would cover a point is left out.
  if (designs.letters && !has_lines) {
    for (const rows of touching_designs(scene, frame))
      label(rows.find(is_ringed) ?? rows[0], fitted(rows.map(row => designs.letters[row.index]).join(', '), room, 600), {most: 11});
    return nodes;
  }
  let waiting = scene.named;
  for (const row of is_main ? frame.rows.filter(standing_of) : []) {
    const own = has_lines ? null : scene.group_of.get(row),
      head = own ? `${own.letter}: ${standing_of(row)}` : standing_of(row),
      below = own?.name ?? name_of(row);
    const has_name = text_width(below) <= room && (label(row, head, {below, most: 5}) || label(row, head, {after: below, most: 5}));
    if (has_name || label(row, head)) waiting = waiting.filter(group => group !== own);
  }
  const deserves_name = group =>
    is_main && (has_lines || board_row_of(group.rows[0]) || (steps.length <= 5 && steps.includes(group.rows[0]))) && text_width(group.name) <= room;
  for (const group of [...waiting.filter(deserves_name), ...waiting.filter(one => !deserves_name(one))]) {
    const row = group.rows.findLast(one => shown.has(one)),
      tone = group.tone ?? 'ink';
    if (row && !(deserves_name(group) && label(row, group.letter, {after: group.name, tone, most: 2.5}))) label(row, group.letter, {tone});
  }
  return nodes;
}

// `on_point` may add attributes to the mark of a row.
function panel(scene, up, box, paint, on_point) {
  const frame = panel_frame(scene, up, box),
    is_main = box.is_main,
    is_crowded = frame.rows.length > 150,
    weight = row => (is_ringed(row) ? 3 : scene.group_of.has(row) ? 2 : row.shortlist ? 1 : 0),
    rows = [...frame.rows].sort((a, b) => weight(a) - weight(b) || (b.verdict === 'failed') - (a.verdict === 'failed'));
  const marks = rows.map(row => ({...frame.point(row), radius: is_ringed(row) ? 10 : 5.5, weight: weight(row) > 1 ? 12 : is_crowded ? 0.15 : 3})),
    paths = panel_paths(scene, frame, paint),
    {area} = frame,
    dashes = [
      ...frame.lines.up.map(line => ({corners: [area.left, area.right].map(x => ({x, y: frame.y(line.value)})), weight: 0.3})),
      ...frame.lines.across.map(line => ({corners: [area.top, area.bottom].map(y => ({x: frame.x(line.value), y})), weight: 1})),
    ];
  const placer = label_placer({...area, top: area.top - 8}, [...marks, ...[...paths, ...dashes].flatMap(marks_along)]),
    limits = panel_limits(frame, placer, paint, is_main);
  const colours = scene.series.length === 0 ? coloured_axis() : null;
  const points = rows.map((row, i) => {
    const {x, y} = marks[i],
      tone = scene.series.length > 1 ? (scene.group_of.get(row)?.tone ?? 'other') : colours && `series-${row.at[colours.column] + 1}`,
      radius = is_crowded && weight(row) < 2 ? (row.shortlist ? 4 : 2.6) : undefined;
    const opacity = !row.works || (is_crowded && weight(row) < 2 && row.verdict === 'failed') ? 0.4 : null;
    return svg(
      'g',
      {class: 'point' + (is_ringed(row) ? ' chosen' : ''), opacity, ...on_point?.(row, is_main)},
      mark_shape(x, y, row, paint, tone, radius),
      is_ringed(row) && ring(x, y, paint),
    );
  });
  const empty =
    rows.length === 0 &&
    chart_text((area.left + area.right) / 2, (area.top + area.bottom) / 2, 'No design to show', {
      fill: paint('soft'),
      'text-anchor': 'middle',
      ...halo(paint),
    });
  return svg(
    'g',
    {class: 'panel'},
    panel_axes(frame, paint),
    limits.strokes,
    paths.map(path_shape),
    points,
    panel_labels(scene, frame, placer, paint, is_main),
    limits.labels,
    empty,
  );
}
