'use strict';
// Saves the chart of designs as SVG and its rows as CSV.

const save = (extension, type, text) => save_file(designs.name.replace(/[^\w.-]+/g, '-') + extension, type, text);

function chart_as_svg(scene) {
  const paint = light_paint(),
    [width, margin, top] = [1200, 32, 66],
    chart = figure(scene, {width: width - 2 * margin, paint}),
    height = top + +chart.getAttribute('height') + margin / 2,
    title = designs.question || designs.name;
  const picture = svg(
    'svg',
    {viewBox: `0 0 ${width} ${height}`, width, height, 'font-family': chart_font, 'font-size': chart_size},
    svg('title', null, title),
    svg('rect', {width, height, fill: paint('paper')}),
    chart_text(margin, 42, fitted(title, width - 2 * margin, 600, 20), {fill: paint('ink'), 'font-size': 20, 'font-weight': 600}),
    svg('g', {transform: `translate(${margin} ${top})`}, ...chart.children),
  );
  return svg_file_text(picture);
}

// As csv_field() in analysis/stats/text.cpp. An apostrophe keeps a spreadsheet from taking a text for a formula, also after a semicolon.
function csv_field(value) {
  if (typeof value !== 'string') return String(value ?? '');
  const is_formula = part => /^[=+\-@＝＋－＠]./.test(part.replace(/^[ "]+/, '')) && !/^[+-]\d+(\.\d+)?(e[+-]?\d+)?$/.test(part);
  const text = value
    .replace(/[\0-\x1f\x7f\u2028\u2029]/g, ' ')
    .split(';')
    .map(part => (is_formula(part) ? "'" + part : part))
    .join(';');
  return /[,"]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

// Columns are named as axes and metrics are in the other results of nines. A metric with intervals has columns for their limits.
function rows_as_csv(rows) {
  const parts = {value: '', low: '.low', high: '.high', rare: '.band_low', frequent: '.band_high'};
  const metric_columns = metric => {
    const name = all_metrics.filter(one => one.name === metric.name).length > 1 ? `${metric.name}.${metric.currency}` : metric.name;
    return Object.entries(parts)
      .filter(([part]) => designs.rows.some(row => metric.figure(row)[part] !== null))
      .map(([part, suffix]) => [name + suffix, row => metric.figure(row)[part]]);
  };
  const columns = [
    ...all_axes.map(axis => [axis.name, axis.as_written]),
    ['expectations', row => row.verdict],
    ['frontier', row => row.frontier],
    ['chosen', is_ringed],
    ['replications', row => row.replications],
    ...all_metrics.flatMap(metric_columns),
    ['shortlist', row => row.shortlist],
    ['currency', row => all_metrics.find(one => one.name === 'cost.month' && one.of(row) !== null)?.currency],
    ['alarms', row => row.alarms.join(' ')],
  ];
  return [columns.map(([name]) => name), ...rows.map(row => columns.map(([, of]) => of(row)))]
    .map(cells => cells.map(csv_field).join(',') + '\n')
    .join('');
}
