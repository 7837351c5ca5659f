'use strict';
// What a chart of designs can plot and a table can list: the axes of the sweep and its metrics. Both are variables, which have a title and a number
// for each row. sim/commands/report/designs_json.cpp writes their data.
let designs, all_axes, all_metrics, all_scores, own_axes, conditions, cost_variable, downtime_variable, chosen_row; // See use_designs().

const metric_titles = {
  'uptime.all': 'Availability',
  'requests.succeeded': 'Successful requests',
  'uptime.mean': 'Availability of a partition',
  'uptime.promise': 'SLA that can be promised',
  nines: 'Nines',
  'downtime.minutes_per_year': 'Downtime',
  'downtime.infrastructure': 'Downtime from infrastructure',
  'downtime.systemic': 'Downtime from errors and bugs',
  'quorum_loss.cluster.per_year': 'All quorum losses',
  'quorum_loss.infrastructure': 'Infrastructure quorum losses',
  'quorum_loss.systemic': 'Quorum losses from errors and bugs',
  'quorum_loss.cluster.mean': 'Length of a quorum loss',
  'failover.per_year': 'Failovers',
  'failover.mean': 'Failover time, mean',
  'failover.p50': 'Failover time, median',
  'failover.p99': 'Failover time, p99',
  rto: 'RTO',
  rpo: 'RPO',
  'rto.site-loss': 'RTO after the loss of the location',
  'rpo.site-loss': 'Mean RPO after the loss of the location',
  'data_loss.per_year': 'Data losses',
  'throughput.healthy': 'Throughput',
  'throughput.long_run': 'Throughput in the long run',
  'throughput.node_lost': 'Throughput without a node',
  'throughput.zone_lost': 'Throughput without a zone',
  'throughput.region_lost': 'Throughput without a region',
  'latency.p50': 'Latency, median',
  'latency.p99': 'Latency, p99',
  demand_met: 'Time with the load met',
  'cost.month': 'Cost',
  'cost.downtime': 'Cost of downtime',
  'cost.failures_year': 'Cost of failed requests',
  'cost.total_year': 'Total a year',
};

// "RTO, zone loss, p95" for rto.zone-loss.p95.
const name_in_words = name => capital(name.replace(/^(r[tp]o|sla)\b/, word => word.toUpperCase()).replaceAll('.', ', ').replace(/[-_]/g, ' '));

// How a quantity is written: the unit of a column, a number in that column, and a number with its unit.
function notation_of({quantity, unit}) {
  const with_unit = (words, cell) => ({unit: words, cell, said: value => `${cell(value)}\u00a0${words}`}),
    alone = said => ({unit: '', cell: said, said});
  if (quantity === 'money') return with_unit(unit.split('/')[0] + ' a month', whole);
  if (quantity === 'minutes_per_year') return with_unit('min a year', rounded);
  if (quantity === 'per_year') return with_unit('a year', rounded);
  if (quantity === 'rate') return {unit: 'per second', cell: rate, said: value => rate(value) + '/s'};
  if (quantity === 'byte_rate') return with_unit('MB/s', bytes => rate(bytes / 1e6));
  if (quantity === 'duration') return alone(duration);
  if (quantity === 'uptime') return alone(availability);
  if (quantity === 'level') return alone(level);
  return alone(['nines', 'count'].includes(quantity) ? number : share => rounded(100 * share) + '\u00a0%');
}

function metric_variable(metric, column) {
  const common = metric.cluster ? metric.name.slice(metric.cluster.length + 1) : metric.name,
    twin = common.replace('throughput.', 'throughput_bytes.'),
    counts_batches = twin !== common && designs.metrics.some(one => one.name === twin),
    title = (metric_titles[common.replace('throughput_bytes.', 'throughput.')] ?? name_in_words(common)) + (counts_batches ? ', in appends' : '');
  const figure = row => {
    const [value = null, low = null, high = null, rare = null, frequent = null] = [row.figures[column]].flat();
    return {value, low, high, rare, frequent};
  };
  // What was never seen has only a bound. The cautious one is plotted.
  const of = row => figure(row).value ?? (metric.better === 'lower' ? figure(row).high : figure(row).low);
  const notation = notation_of(metric),
    written = (row, write) =>
      of(row) === null ? '–' : (figure(row).value !== null ? '' : metric.better === 'lower' ? '≤\u00a0' : '≥\u00a0') + write(of(row));
  return {
    ...metric,
    common,
    title: metric.cluster ? `${title} of ${metric.cluster}` : metric.worst ? `${title}, worst cluster` : title,
    currency: metric.quantity === 'money' ? metric.unit.split('/')[0] : '',
    unit: notation.unit,
    said: notation.said,
    figure,
    of,
    cell: row => written(row, notation.cell),
    text: row => written(row, notation.said),
  };
}

function axis_variable(axis, column) {
  const are_numbers = designs.kind !== 'comparison' && axis.labels.every(label => /^\d+(\.\d+)?$/.test(label)),
    numbers = are_numbers && axis.numbers.length === 0 ? axis.labels.map(Number) : axis.numbers,
    has_numbers = numbers.length > 0,
    {labels, written = labels} = axis,
    text = row => labels[row.at[column]];
  return {
    ...axis,
    is_axis: true,
    column,
    word: axis.title,
    title: capital(axis.title),
    unit: '',
    has_numbers,
    positions: has_numbers ? numbers : labels.map((_, i) => i),
    of: row => (has_numbers ? numbers[row.at[column]] : row.at[column]),
    as_written: row => written[row.at[column]],
    cell: text,
    text,
  };
}

// A row of the scorecard as a column of a table. The program has written its texts, and sorted them.
const score_column = ({title, metric, loss, texts, at}) => ({
  title,
  right: metric !== '' && !loss,
  show: row => tight(texts[at[row.index]]),
  value: row => at[row.index],
  bad: row => metric === '' && texts[at[row.index]].startsWith('✗'),
});

const is_about_losses = score => score.loss || ['layout.tolerated_failures', 'throughput.zone_lost', 'data_loss.per_year'].includes(score.metric);

const losses_heading = tag => [el(tag, null, 'What each failure does'), el('p', {class: 'hint'}, 'Each cell shows the share of the requests that fail, and for how long.')];

const metric_called = name => all_metrics.find(one => one.name === name);

// A report has one set of designs. The page of `nines serve` gets a new one after each change.
function use_designs(all) {
  designs = all;
  all_axes = designs?.dimensions.map(axis_variable) ?? [];
  all_metrics = designs?.metrics.map(metric_variable) ?? [];
  all_scores = designs?.scorecard ?? [];
  designs?.rows.forEach((row, index) => (row.index = index));
  own_axes = all_axes.filter(axis => !axis.part); // Without the paths that an axis sets together.
  conditions = own_axes.filter(axis => axis.condition && axis.labels.length > 1);
  cost_variable = metric_called('cost.month');
  downtime_variable = metric_called('downtime.minutes_per_year');
  chosen_row = designs?.rows[designs.chosen] ?? null;
}
use_designs(data.designs ?? null);

// The row of the board for a design of the chart. The alternatives of an advice are not among these.
const board_row_of = row =>
  designs.answer?.board?.rows.find(one => (designs.kind === 'comparison' ? one.name === own_axes[0].text(row) : one.point === row.point));

// The axis with the largest effect, if there are enough colours for its values.
function coloured_axis() {
  const axis = own_axes[designs.kind === 'sweep' ? designs.answer?.board?.main_axis : null];
  return axis && !axis.condition && axis.labels.length > 1 && axis.labels.length <= 6 ? axis : null;
}

const varies = variable => new Set(designs.rows.map(variable.cell).filter(cell => cell !== '–')).size > 1;

// "brokers 3, replicas 3". A value that its author has labelled in words needs no title.
function name_of(row, axes = own_axes) {
  const telling = axes.filter(axis => axis.labels.length > 1 || designs.kind === 'advice'),
    is_label = axis => designs.kind === 'comparison' || (axis.zipped && !/^[\d.]+$/.test(axis.text(row)));
  return (telling.length > 0 ? telling : axes).map(axis => (is_label(axis) ? axis.text(row) : `${axis.word}\u00a0${axis.text(row)}`)).join(', ');
}

const requirement_word = designs?.kind === 'advice' ? 'requirement' : 'expectation';
const verdict_words = {passed: 'Met', failed: 'Not met', undecided: 'Undecided', none: '–'};

// The size of a design's commands, or 0 if its load is not counted in bytes.
const command_bytes_of = row => metric_called('throughput_bytes.healthy')?.of(row) / metric_called('throughput.healthy')?.of(row) || 0;

// A requirement as a line on a variable: {value, text}. Null if it concerns another one.
function line_on(variable, limit, row) {
  if (variable.is_axis || (limit.currency && limit.currency !== variable.currency)) return null;
  const name = variable.cluster && limit.metric.startsWith(variable.cluster + '.') ? limit.metric.slice(variable.cluster.length + 1) : limit.metric;
  const {value, kind} = limit;
  if (kind !== 'expected') {
    const applies = name === 'throughput.healthy' && variable.common.startsWith('throughput'),
      load = variable.quantity === 'byte_rate' ? value * command_bytes_of(row) : value;
    return applies ? {value: load, text: `${variable.said(load)} ${kind === 'peak' ? 'with headroom' : 'needed'}`} : null;
  }
  if (name === 'uptime.all' && limit.minimum && variable.common === 'downtime.minutes_per_year')
    return {value: (1 - value) * minutes_a_year, text: `${level(value)} allows ${rounded((1 - value) * minutes_a_year)}\u00a0min`};
  if (name !== variable.common) return null;
  if (name === 'cost.month' && !limit.minimum) return {value, text: `Budget ${money(value, variable.currency)}`, is_budget: true};
  return {value, text: `At ${limit.minimum ? 'least' : 'most'} ${variable.quantity === 'uptime' ? level(value) : variable.said(value)}`};
}

// The lines that hold for all of these rows.
function lines_on(variable, rows) {
  // An advice for one of several clusters has only the metrics of that cluster.
  const only = all_metrics.filter(one => one.cluster && one.common === variable.common),
    subject = !variable.is_axis && !variable.cluster && only.length === 1 ? only[0] : variable;
  const [first = [], ...others] = [...new Map(rows.map(row => [row.limits, row]))].map(([set, row]) =>
    designs.limits[set].map(limit => line_on(subject, limit, row)).filter(Boolean),
  );
  const has = (lines, line) => lines.some(one => Math.abs(one.value - line.value) <= (['rate', 'byte_rate'].includes(subject.quantity) ? 0.005 * line.value : 0));
  return first.filter((line, i) => !has(first.slice(0, i), line) && others.every(lines => has(lines, line)));
}
