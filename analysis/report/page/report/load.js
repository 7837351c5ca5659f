'use strict';
// The throughput and the latency of the cluster, and what a failure under load does.
function load_section() {
  const states = rows_of('capacity');
  const {demand, capacities = []} = cluster;
  if (capacities.length === 0) return false;
  const lost = capacities.at(-1),
    after_failover = lost.lost === 'region' && lost.capacity > 0 && cluster.places?.failover,
    gone = after_failover ? 'after a failover' : lost.lost ? `without a ${lost.lost}` : 'with all nodes';
  const carried = `Throughput ${gone}: ${lost.capacity === 0 ? 'none' : load_said(lost.capacity)}`;
  return section(
    'load',
    'Load',
    el('h2', null, carried + (demand > 0 ? `; ${needed_words('/s')}` : '')),
    el('p', null, `${load_unit(capital(commands()) + ' per second')} that the cluster sustains before its first resource is saturated.`),
    bars(
      capacities.map(row => ({
        name: row.lost ? `One ${row.lost} lost` : 'Healthy',
        note: row.capacity > 0 ? `limit: ${row.limit}${row.beyond_measured ? '; higher than in any load test' : ''}` : 'a partition has no leader',
        to: row.capacity,
        value: load_said(row.capacity),
      })),
      {rule: demand > 0 ? {at: demand, text: `${load_said(demand)} needed`} : undefined},
    ),
    behind(
      'Table: throughput by state',
      [
        {title: 'State', key: 'state'},
        {title: 'Throughput', unit: load_unit('per second'), right: true, show: row => load_number(row.capacity)},
        {title: 'Limit', key: 'binding'},
        {title: 'Median latency', right: true, show: row => duration(row.p50)},
        {title: 'p99', right: true, show: row => duration(row.p99)},
      ],
      states,
    ),
    ...latency_part(),
    ...incident_part(),
  );
}

function latency_part() {
  const curve = (cluster.latency?.rows ?? []).filter(row => is_number(row.p99)),
    usual = value_of('latency.p99');
  if (curve.length < 3) return [];
  const enough = Math.max(0.25, 2 * curve[0].p99),
    limit = +enough.toPrecision(1),
    within = curve.filter(row => row.p99 <= limit && !row.rejects).pop() ?? curve[0];
  return [
    el('h3', null, `Latency stays below ${duration(limit)} up to ${load_said(within.load, ` ${commands().replace('process ', '')}/s`)}`),
    el(
      'p',
      null,
      is_number(usual) && cluster.demand > 0
        ? `Latency (p99) at the load of ${load_said(cluster.demand)}: ${duration(usual)}.`
        : 'This is the p99: one command in 100 takes longer.',
    ),
    ...cluster.latency.notes.map(note => el('p', null, note)),
    drawn('Latency by load; the table below has the numbers', width => latency_chart(width, curve, 4 * limit)),
    el('div', {class: 'legend'}, ...curves_of(curve).map(line => el('span', null, el('i', {class: 'stroke ' + line.tone}), line.text))),
    behind(
      'Table: latency by load',
      [
        {title: 'Load', unit: load_unit('per second'), right: true, show: row => load_number(row.load)},
        {title: 'Median latency', right: true, show: row => duration(row.p50)},
        {title: 'p90', right: true, show: row => duration(row.p90)},
        {title: 'p99', right: true, show: row => duration(row.p99)},
        {title: 'p99 without a node', right: true, show: row => duration(row.p99_node_lost)},
      ],
      curve,
    ),
  ];
}

function latency_chart(width, curve, top) {
  const height = 340,
    narrow = width < 500,
    pad = {left: 62, right: narrow ? 12 : 28, top: 54, bottom: 48},
    limit = value_of('throughput.healthy') ?? curve.at(-1).load;
  const across = ticks(Math.max(limit, cluster.demand ?? 0) * load_scale(), narrow ? 3 : 6).map(tick => tick / load_scale()),
    up = ticks(top, 4),
    highest = up.at(-1);
  const x = load => pad.left + ((width - pad.left - pad.right) * load) / across.at(-1);
  const y = seconds => height - pad.bottom - ((height - pad.top - pad.bottom) * Math.min(seconds, highest)) / highest;
  const path = key => {
    const seen = curve.filter(row => is_number(row[key])),
      cut = seen.findIndex(row => row[key] > highest);
    return (cut < 0 ? seen : seen.slice(0, cut + 1)).map((row, i) => `${i ? 'L' : 'M'}${x(row.load).toFixed(1)},${y(row[key]).toFixed(1)}`).join('');
  };
  const demand = cluster.demand > 0 && cluster.demand <= across.at(-1) ? x(cluster.demand) : null,
    end = x(limit);
  const mark = (place, text, kind, row, anchor) => [
    svg('line', {class: kind, x1: place, x2: place, y1: pad.top, y2: height - pad.bottom}),
    svg(
      'text',
      {
        class: kind === 'rule' ? 'strong halo' : 'halo',
        x: place + (anchor === 'start' ? -2 : anchor === 'end' ? 2 : 0),
        y: pad.top - 15 - 19 * row,
        'text-anchor': anchor,
      },
      text,
    ),
  ];
  return svg(
    'svg',
    {viewBox: `0 0 ${width} ${height}`, height},
    ...axes(
      width,
      height,
      pad,
      {at: x, ticks: across, text: load_number, title: load_unit(`${commands()} per second`)},
      {at: y, ticks: up, text: tick => (tick ? duration(tick) : '0'), title: ''},
    ),
    ...mark(end, `limit ${load_said(limit)}`, 'limit', 0, width - end < 60 ? 'end' : 'middle'),
    ...(demand === null
      ? []
      : mark(
          demand,
          `${load_said(cluster.demand)} needed`,
          'rule',
          Math.abs(demand - end) < 150 ? 1 : 0,
          demand < 90 ? 'start' : width - demand < 90 ? 'end' : 'middle',
        )),
    ...curves_of(curve).map(line => svg('path', {class: 'line ' + line.tone, d: path(line.key)})),
  );
}
function curves_of(curve) {
  const lost = curve.some(row => is_number(row.p99_node_lost));
  return [
    {key: 'p99', text: 'p99', tone: 'works'},
    lost && {key: 'p99_node_lost', text: 'p99 without a node', tone: 'lost'},
    {key: 'p50', text: 'median', tone: 'other'},
  ].filter(Boolean);
}

function incident_part() {
  const {incident} = found;
  if (!incident || incident.cluster !== cluster.name) return [];
  const {total, answer} = incident,
    seconds = incident.from.map((from, i) => ({from, until: incident.until[i], done: incident.done[i], undone: incident.undone[i]}));
  const lost = total.rejected + total.failed + total.timed_out,
    what = incident.faults[0]?.what ?? 'something fails';
  return [
    el(
      'h3',
      null,
      `When ${what} under load, ${lost === 0 ? 'no command fails' : `${rounded((100 * lost) / total.offered)}\u00a0% of the ${incident.commands} fail`}`,
    ),
    el('p', null, `This is one simulated incident of ${duration(incident.length)}. A different seed gives a different incident.`),
    drawn(`${capital(incident.commands)} over time; the table below has the numbers`, width => incident_chart(width, seconds, incident)),
    lines(answer.lines),
    behind(
      `Table: ${incident.commands} over time`,
      [
        {title: 'From', right: true, show: row => whole(row.from) + ' s'},
        {title: 'To', right: true, show: row => whole(row.until) + ' s'},
        {title: 'Completed', right: true, show: row => whole(row.done)},
        {title: 'Rejected, failed or timed out', right: true, show: row => whole(row.undone)},
      ],
      seconds,
    ),
  ];
}
function incident_chart(width, bins, {faults: all, length}) {
  const height = 270,
    pad = {left: 52, right: 12, top: 62, bottom: 48},
    rate = (bin, count) => count / (bin.until - bin.from);
  const up = ticks(Math.max(...bins.map(bin => rate(bin, bin.done + bin.undone))), 3),
    minutes = length >= 120,
    unit = minutes ? 60 : 1;
  const across = ticks(length / unit, width < 500 ? 4 : 6).filter(tick => tick <= length / unit + 1e-9);
  const x = time => pad.left + ((width - pad.left - pad.right) * time) / length,
    y = value => height - pad.bottom - ((height - pad.top - pad.bottom) * value) / up.at(-1);
  const bar = (bin, from, count, kind) =>
    svg('rect', {
      class: kind,
      x: x(bin.from),
      width: Math.max(0.5, x(bin.until) - x(bin.from) - (width < 600 ? 0 : 1)),
      y: y(from + count),
      height: Math.max(0, y(from) - y(from + count)),
    });
  const fault = all[0];
  return svg(
    'svg',
    {viewBox: `0 0 ${width} ${height}`, height},
    ...axes(
      width,
      height,
      pad,
      {at: time => x(time * unit), ticks: across, text: String, title: minutes ? 'minutes' : 'seconds'},
      {at: y, ticks: up, text: whole, title: 'per second'},
    ),
    ...bins.flatMap(bin => [bar(bin, 0, rate(bin, bin.done), 'done'), bar(bin, rate(bin, bin.done), rate(bin, bin.undone), 'undone')]),
    ...all.map(one => svg('line', {class: 'rule', x1: x(one.from), x2: x(Math.min(length, one.until)), y1: pad.top - 10, y2: pad.top - 10})),
    fault &&
      svg(
        'text',
        {
          class: 'strong',
          x: x(fault.from),
          y: pad.top - 20,
          'text-anchor': width - x(fault.from) < 260 ? (x(fault.from) > 260 ? 'end' : 'start') : 'start',
        },
        width < 500 ? 'fault' : fault.label,
      ),
  );
}
