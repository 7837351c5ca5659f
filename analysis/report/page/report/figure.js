'use strict';
// The chart of designs as one SVG: its panels, the meaning of its marks, and the names behind its letters.

const key_step = 21; // Pixels between two lines of the key.

// One large panel and two small ones next to it. On a narrow screen they stand below each other.
function panel_boxes(count, width, top, height) {
  const gap = 36;
  if (width < 620)
    return Array.from({length: count}, (_, i) => ({
      x: 0,
      y: top + (i ? 100 + 230 * i : 0),
      width,
      height: i ? 220 : 320,
      has_title_below: true,
      is_main: i === 0,
    }));
  const main = count === 1 ? width : Math.round((width - gap) * 0.6),
    small = (height - 18) / (count - 1);
  const side = i => ({
    x: main + gap,
    y: top + (i - 1) * small,
    width: width - main - gap,
    height: i === count - 1 ? small + 18 : small - 14,
    has_title_below: i === count - 1,
  });
  return Array.from({length: count}, (_, i) => (i ? side(i) : {x: 0, y: top, width: main, height, has_title_below: true, is_main: true}));
}

// The marks that occur in the chart, each with a function that draws it.
function legend_entries(scene, paint) {
  const has = test => scene.plotted.some(test),
    colours = scene.series.length === 0 ? coloured_axis() : null,
    tone = scene.series.length > 1 || colours ? 'soft' : null,
    standings = [...new Set(scene.plotted.map(standing_of).filter(Boolean))],
    usual = has(row => row.verdict === 'passed') || !has(row => row.verdict !== 'none') ? 'passed' : scene.plotted[0]?.verdict;
  const flaws = [
    has(row => row.verdict === 'failed') && `misses ${designs.kind === 'advice' ? 'a requirement' : 'an expectation'}`,
    has(row => row.verdict !== 'failed' && !row.works) && 'is ruled out by an alarm',
  ].filter(Boolean);
  const mark = (text, verdict, shortlist) => ({text, draw: (x, y) => mark_shape(x, y, {verdict, shortlist}, paint, tone)});
  const stroke = (x, y) => svg('path', {d: `M${x - 8},${y - 4}h7v8h8`, fill: 'none', stroke: paint('works'), 'stroke-width': 1.5, opacity: 0.55});
  const swatch = (label, i) => ({
    text: fitted(`${colours.title} ${label}`, 240),
    draw: (x, y) => svg('rect', {x: x - 5, y: y - 5, width: 10, height: 10, fill: paint(`series-${i + 1}`)}),
  });
  return [
    ...(colours?.labels.map(swatch) ?? []),
    has(is_ringed) && {
      text: has(row => row.best) ? 'Best that meets every expectation' : standings.length > 1 ? 'Named above' : standings[0],
      draw: (x, y) => ring(x, y, paint, 6.5),
    },
    has(row => row.shortlist) && mark('On the shortlist', usual, true),
    has(row => !row.shortlist) && mark('Hollow: not on the shortlist', usual, false),
    flaws.length > 0 && mark(capital(flaws.join(' or ')), 'failed', true),
    has(row => row.verdict === 'undecided') && mark('Undecided', 'undecided', true),
    scene.series.length === 0 &&
      steps_of(scene.plotted, scene.view.across, scene.view.panels[0]).length > 0 && {
        text: scene.view.across === cost_variable ? 'Best figure for the money' : 'Best trade-off',
        draw: stroke,
      },
  ].filter(Boolean);
}

// What the chart holds fixed and what it leaves out.
function figure_notes(scene) {
  const {view} = scene,
    fixed = [...held_conditions(view).map(axis => [axis, view.held.get(axis)]), ...view.filters].map(
      ([axis, value]) => `${axis.word} ${axis.labels[value]}`,
    );
  if (view.verdict) fixed.push(`${requirement_word}s ${verdict_words[view.verdict].toLowerCase()}`);
  if (view.only_shortlist) fixed.push('only the shortlist');
  return [
    fixed.length > 0 && `Shown for ${fixed.join(', ')}.`,
    scene.outside > 0 && `Outside the chart: ${counted(scene.outside, 'design', 'designs')} above ${cost_variable.said(scene.end)}.`,
    scene.without_figures > 0 && `Not plotted: ${counted(scene.without_figures, 'design', 'designs')} without these figures.`,
    designs.rows.length < designs.counts.all &&
      `The page holds ${whole(designs.rows.length)} of ${whole(designs.counts.all)} ${conditions.length > 0 ? 'rows' : 'designs'}.`,
  ].filter(Boolean);
}

// Puts pieces into lines, from y = 0 on. Each has its width, and a function that draws it at a place.
function flowed(pieces, width, gap) {
  let x = 0,
    y = 14;
  const nodes = pieces.flatMap(({room, draw}) => {
    if (x > 0 && x + room > width) [x, y] = [0, y + key_step];
    x += room + gap;
    return draw(x - room - gap, y);
  });
  return {nodes, height: pieces.length > 0 ? y + 8 : 0};
}

// The meaning of the marks. It stands above the panels, where a reader sees it first.
const figure_legend = (scene, width, paint) =>
  flowed(
    legend_entries(scene, paint).map(({text, draw}) => ({
      room: 22 + text_width(text),
      draw: (x, y) => [draw(x + 8, y - 4.5), chart_text(x + 22, y, text, {fill: paint('soft')})],
    })),
    width,
    18,
  );

// Everything below the panels, from y = 0 on.
function figure_key(scene, width, paint) {
  const nodes = [];
  const widest = Math.max(0, ...scene.named.map(group => text_width(group.name))) + 44,
    columns = Math.max(width < 620 ? 1 : 2, Math.min(4, Math.floor(width / widest))),
    lines = Math.ceil(scene.named.length / columns);
  scene.named.forEach((group, i) => {
    const left = (Math.floor(i / lines) * width) / columns,
      base = key_step * (1 + (i % lines)) - 7;
    nodes.push(
      chart_text(left + 8, base, group.letter, {fill: paint(group.tone ?? 'ink'), 'font-weight': 600, 'text-anchor': 'middle'}),
      chart_text(left + 22, base, fitted(group.name, width / columns - 30), {class: 'name', fill: paint('ink')}),
    );
  });
  const top = key_step * lines + 4,
    note = text => ({room: text_width(text), draw: (x, y) => chart_text(x, top + y, text, {class: 'note', fill: paint('soft')})}),
    notes = flowed(figure_notes(scene).flatMap(text => wrapped_lines(text, width)).map(note), width, 8);
  return {nodes: [...nodes, ...notes.nodes], height: top + notes.height};
}

function wrapped_lines(text, width) {
  const lines = [];
  for (const word of text.split(' '))
    if (lines.length > 0 && text_width(`${lines.at(-1)} ${word}`) <= width) lines.push(`${lines.pop()} ${word}`);
    else lines.push(fitted(word, width));
  return lines;
}

// `room` is the height that the figure should not exceed. The panels shrink to meet it, but stay readable. The key lists `named`.
function figure(scene, {width, room = Infinity, paint, on_point, named = scene.named}) {
  const key = figure_key({...scene, named}, width, paint),
    legend = figure_legend(scene, width, paint),
    top = legend.height + 6,
    boxes = panel_boxes(scene.view.panels.length, width, top, Math.max(320, Math.min(490, room - top - key.height - 8)));
  const bottom = Math.max(...boxes.map(box => box.y + box.height)) + 8,
    height = Math.ceil(bottom + key.height);
  return svg(
    'svg',
    {viewBox: `0 0 ${width} ${height}`, width, height, 'font-family': chart_font, 'font-size': chart_size},
    svg('g', {class: 'key'}, legend.nodes),
    scene.view.panels.map((up, i) => panel(scene, up, boxes[i], paint, on_point)),
    svg('g', {class: 'key', transform: `translate(0 ${bottom})`}, key.nodes),
  );
}
