'use strict';
// What the reader has chosen for the chart of designs, and the rows, lines and letters that follow from it.

// A condition comes first, then the cost. Without either, the chart follows an axis of the sweep.
function usual_across() {
  const has_one_currency = all_metrics.filter(one => one.name === 'cost.month').length === 1,
    changing = own_axes.filter(axis => axis.labels.length > 1 && axis.name !== 'repeat');
  const condition = changing.find(axis => axis.condition);
  if (condition) return condition;
  if (has_one_currency && (varies(cost_variable) || changing.length === 0)) return cost_variable;
  return changing.find(axis => axis.has_numbers) ?? changing[0] ?? own_axes[0] ?? all_metrics[0];
}

// A design that cannot work without one of its nodes must not lie above the load.
function deciding_capacity() {
  const [healthy, node_lost] = ['throughput.healthy', 'throughput.node_lost'].map(metric_called);
  function misleads(row) {
    const load = designs.limits[row.limits].find(limit => limit.kind === 'load')?.value;
    return !row.works && healthy.of(row) >= load && (node_lost.of(row) ?? load) < load;
  }
  return healthy && node_lost && designs.rows.some(misleads) ? 'node_lost' : 'healthy';
}

// Downtime, quorum losses and throughput. One that the axes do not change gives way to one that they do, such as the failover time for timers.
function usual_panels() {
  const called = names => names.map(metric_called).filter(Boolean),
    throughput = (designs.rows.every(command_bytes_of) ? 'throughput_bytes.' : 'throughput.') + deciding_capacity(),
    [quorum] = called(['quorum_loss.infrastructure', 'quorum_loss.cluster.per_year']).filter(one => designs.rows.some(row => one.of(row) !== null)),
    panels = called(['downtime.minutes_per_year', quorum?.name, throughput]),
    traded = called(designs.traded_metrics).filter(varies);
  return [...panels.map((one, i) => (i === 0 || varies(one) ? one : (traded.shift() ?? one))), ...traded].slice(0, 3);
}

function first_view() {
  const held = new Map();
  // Designs are compared under equal conditions, so each condition that is not plotted is held at one value: at first that of the chosen design, or the middle one.
  let rows = designs.rows;
  for (const axis of conditions) {
    const values = [...new Set(rows.map(row => row.at[axis.column]))].sort((a, b) => a - b);
    held.set(axis, chosen_row?.at[axis.column] ?? values[Math.floor((values.length - 1) / 2)]);
    rows = rows.filter(row => row.at[axis.column] === held.get(axis));
  }
  return {across: usual_across(), panels: usual_panels(), held, filters: new Map(), verdict: '', only_shortlist: false, whole_range: false};
}

const held_conditions = view => conditions.filter(axis => axis !== view.across);

function rows_in(view) {
  const wanted = [...view.filters, ...held_conditions(view).map(axis => [axis, view.held.get(axis)])];
  return designs.rows.filter(
    row =>
      wanted.every(([axis, value]) => row.at[axis.column] === value) &&
      (!view.verdict || row.verdict === view.verdict) &&
      (!view.only_shortlist || row.shortlist),
  );
}

// The cost at which the chart ends, so that expensive designs do not squeeze those near the decision. Infinity if all designs fit.
function cost_limit(view, rows) {
  if (view.across !== cost_variable) return Infinity;
  const costs = rows.map(cost_variable.of).filter(is_number),
    budgets = lines_on(cost_variable, rows).filter(line => line.is_budget),
    chosen = chosen_row && cost_variable.of(chosen_row);
  if (budgets.length === 0 && (costs.length <= 100 || !chosen)) return Infinity;
  const limit = Math.max(
      budgets.length > 0 ? 1.25 * Math.min(...budgets.map(line => line.value)) : 3 * chosen,
      1.25 * (chosen ?? 0),
      1.5 * Math.min(...costs),
    ),
    end = ticks(limit, 6).at(-1);
  return Math.max(...costs) > end ? end : Infinity;
}

// The designs on the shortlist that no other design beats in these two variables alone, from the best value of `across` on.
function steps_of(rows, across, up) {
  if (across.is_axis || up.is_axis || across === up) return [];
  const penalty = variable => row => (variable.better === 'lower' ? 1 : -1) * variable.of(row),
    [x, y] = [penalty(across), penalty(up)];
  const steps = [];
  for (const row of rows.filter(one => one.shortlist && across.of(one) !== null && up.of(one) !== null).sort((a, b) => x(a) - x(b) || y(a) - y(b)))
    if (steps.length === 0 || (y(row) < y(steps.at(-1)) && up.cell(row) !== up.cell(steps.at(-1)))) steps.push(row);
  return steps;
}

const short_name_of = row => (conditions.length === 0 && board_row_of(row)?.label) || name_of(row, own_axes.filter(axis => !conditions.includes(axis)));

// At most `count` elements, evenly spread.
const spread = (list, count) =>
  list.length <= count ? list : Array.from({length: Math.max(0, count)}, (_, i) => list[Math.floor(((i + 0.5) * list.length) / count)]);

// The designs that get a letter: the chosen one, the steps of each panel, then the rest of the shortlist. If all are ruled out, the rows of the board.
function lettered_designs(view, rows, most) {
  const plotted = rows.filter(row => view.across.of(row) !== null),
    picked = new Set(plotted.filter(is_ringed).slice(0, most));
  const add = (list, limit) =>
    spread(
      list.filter(row => !picked.has(row)),
      Math.min(limit, most - picked.size),
    ).forEach(row => picked.add(row));
  const in_order = list => [...list].sort((a, b) => view.across.of(a) - view.across.of(b));
  for (const up of view.panels) add(steps_of(plotted, view.across, up), Math.ceil(most / 3));
  add(in_order(plotted.filter(row => row.shortlist)), most);
  add(in_order(plotted.filter(row => (board_row_of(row) && designs.counts.shortlist === 0) || designs.kind === 'comparison')), most);
  return in_order(picked).map(row => ({
    rows: [row],
    name: short_name_of(row),
  }));
}

// One line for each combination of the other axes.
function series_of(view, rows) {
  const others = own_axes.filter(axis => axis !== view.across && !conditions.includes(axis)),
    series = new Map();
  for (const row of rows) {
    const key = others.map(axis => row.at[axis.column]).join();
    if (!series.has(key)) series.set(key, {rows: [], name: name_of(row, others)});
    series.get(key).rows.push(row);
  }
  const rank = one => (one.rows.some(row => row.best || row === chosen_row) ? 0 : one.rows.some(row => row.shortlist) ? 1 : 2);
  for (const one of series.values()) one.rows.sort((a, b) => view.across.of(a) - view.across.of(b));
  return [...series.values()].sort((a, b) => rank(a) - rank(b));
}

// Everything that the chart and the table show. `named` has the designs or lines with a letter. The letters follow the horizontal axis,
// unless `designs.letters` gives each row its own.
function scene_of(view) {
  const rows = rows_in(view),
    limit = cost_limit(view, rows),
    end = view.whole_range ? Infinity : limit;
  const inside = rows.filter(row => !(view.across.of(row) > end)),
    plotted = inside.filter(row => view.across.of(row) !== null && view.panels.some(up => up.of(row) !== null));
  const series = own_axes.includes(view.across) ? series_of(view, plotted) : [],
    has_long_names = plotted.some(row => name_of(row).length > 56),
    most_letters = designs.letters ? 26 : has_long_names ? 8 : 12;
  const named = series.length === 0 ? lettered_designs(view, plotted, most_letters) : series.length > 1 ? series.slice(0, 6) : [];
  if (designs.letters) named.sort((a, b) => a.rows[0].index - b.rows[0].index);
  const group_of = new Map();
  named.forEach((group, i) => {
    const letter = designs.letters?.[group.rows[0].index] ?? String.fromCharCode(65 + i);
    Object.assign(group, {letter, tone: series.length > 0 ? `series-${i + 1}` : null});
    for (const row of group.rows) group_of.set(row, group);
  });
  return {
    view,
    rows,
    plotted,
    series,
    named,
    group_of,
    end,
    can_zoom: limit < Infinity,
    outside: rows.length - inside.length,
    without_figures: inside.length - plotted.length,
  };
}
