'use strict';
// Draws the stage: a column for each zone, a row for each partition.
let layout;

// ---- Where things are ----
const regions = [],
  zones = [];
data.places.name.forEach((name, i) => {
  if (data.places.kind[i] === 'region') regions.push({name, i});
  else
    zones.push({name, i, region: data.places.in[i], brokers: data.brokers.place.flatMap((place, broker) => (place === i ? [broker] : [])), slots: 1});
});
zones.sort((a, b) => a.region - b.region || a.i - b.i);
const zone_of = replica => zones.find(zone => zone.i === data.brokers.place[data.replicas.broker[replica]]);
const slot_of = data.replicas.partition.map(() => 0);
for (const partition of partitions.values()) {
  const used = new Map();
  for (const replica of partition.replicas) {
    const zone = zone_of(replica),
      slot = used.get(zone) ?? 0;
    slot_of[replica] = slot;
    used.set(zone, slot + 1);
    zone.slots = Math.max(zone.slots, slot + 1);
  }
}

function arrange(width, height) {
  // All lengths grow with the size of small text.
  const narrow = width < 600,
    em = state.size,
    left = (!narrow ? 9 : zones.length > 3 ? 3.9 : 5.6) * em,
    head = (narrow ? 5.7 : 5) * em;
  const columns = zones.reduce((sum, zone) => sum + zone.slots, 0),
    column = (width - left) / columns;
  const least = (narrow ? 3.9 : 4.7) * em,
    fit = Math.max(1, Math.floor((height - head - 10) / least));
  const by_number = (a, b) => a.number - b.number,
    rest = ranked.length > fit ? ranked.slice(Math.max(1, fit - 1)).sort(by_number) : [],
    rows = ranked.slice(0, ranked.length - rest.length).sort(by_number);
  const foot = rest.length ? 3.4 * em : 0,
    row = (height - head - 10 - foot) / rows.length;
  const radius = Math.max(3, Math.min((narrow ? 1.05 : 1.4) * em, column * 0.3, row * 0.24));
  layout = {
    width,
    height,
    narrow,
    em,
    left,
    head,
    radius,
    column,
    rows,
    rest,
    foot,
    client: 6,
    lane: radius + Math.min(20, row * 0.2),
    spot: [],
  };
  let x = left;
  for (const zone of zones) {
    zone.x = x;
    zone.width = column * zone.slots;
    x += zone.width;
  }
  rows.forEach((partition, i) => {
    for (const replica of partition.replicas) {
      const zone = zone_of(replica);
      layout.spot[replica] = {
        x: zone.x + column * (slot_of[replica] + 0.5),
        y: head + row * (i + 0.54),
        column: Math.round((zone.x - left) / column) + slot_of[replica],
      };
    }
  });
  // Only messages of the rows that are drawn.
  const {from, to} = data.messages;
  layout.drawn = [];
  layout.times = [];
  data.messages.at.forEach((at, i) => {
    if (layout.spot[Math.max(from[i], to[i])]) {
      layout.drawn.push(i);
      layout.times.push(at);
    }
  });
}
function route(from, to) {
  // Like lines of a metro: neighbours directly, others and clients above.
  if (from < 0 || to < 0) {
    const spot = layout.spot[Math.max(from, to)],
      way = [
        [layout.client, spot.y - layout.lane],
        [spot.x - 6, spot.y - layout.lane],
        [spot.x - 6, spot.y - layout.radius],
      ];
    return from < 0 ? way : way.reverse();
  }
  const a = layout.spot[from],
    b = layout.spot[to],
    side = Math.sign(b.x - a.x);
  if (Math.abs(a.column - b.column) === 1)
    return [
      [a.x + side * layout.radius, a.y],
      [b.x - side * layout.radius, b.y],
    ];
  const lane = a.y - layout.radius - (layout.lane - layout.radius) / 2;
  return [
    [a.x + 6, a.y - layout.radius],
    [a.x + 6, lane],
    [b.x + 6, lane],
    [b.x + 6, b.y - layout.radius],
  ];
}
function along(way, share) {
  const lengths = way.slice(1).map((point, i) => Math.hypot(point[0] - way[i][0], point[1] - way[i][1]));
  let left = share * lengths.reduce((sum, one) => sum + one, 0),
    i = 0;
  while (i < lengths.length - 1 && left > lengths[i]) left -= lengths[i++];
  const part = lengths[i] ? Math.min(1, left / lengths[i]) : 0;
  return [way[i][0] + (way[i + 1][0] - way[i][0]) * part, way[i][1] + (way[i + 1][1] - way[i][1]) * part];
}

// ---- Drawing ----
function draw_places(pen) {
  const c = state.colours,
    {narrow, em} = layout,
    height = layout.height - layout.foot,
    size = narrow ? 1 : 1.2,
    title = 3.6 * em;
  for (const region of regions) {
    const inside = zones.filter(zone => zone.region === region.i);
    if (!inside.length) continue;
    const x = inside[0].x + (region === regions[0] ? -4 : 3),
      end = inside.at(-1).x + inside.at(-1).width - (region === regions.at(-1) ? 0.5 : 3);
    box(pen, x, 0.5, end - x, height - 1, c.line);
    text(pen, region.name, x + 12, 1.5 * em, c.soft, {room: end - x - 20, cut: true});
  }
  for (const zone of zones) {
    const mine = data.replicas.broker.flatMap((broker, replica) => (zone.brokers.includes(broker) ? [replica] : []));
    const gone = zone.brokers.filter(broker =>
      mine.some(replica => data.replicas.broker[replica] === broker && role_of(replica, state.now) === 'gone'),
    );
    const all = gone.length === zone.brokers.length,
      x = zone.x + 7,
      wide = zone.width - 14,
      inset = narrow ? 7 : 12;
    box(pen, x, Math.round(2.1 * em) + 0.5, wide, height - 2.1 * em - 10, all ? c.lost : c.line, all ? c.fill : null);
    const used = text(pen, ['Zone ' + zone.name, zone.name], x + inset, title, c.ink, {bold: true, size, room: wide - 2 * inset});
    const numbers = zone.brokers.map(String),
      many = numbers.length > 1;
    const names = all
      ? [many ? 'all brokers down' : `broker ${numbers[0]} down`, 'down', '✕']
      : gone.length
        ? [`${gone.length} of ${numbers.length} down`, `−${gone.length}`]
        : [(many ? 'brokers ' : 'broker ') + numbers.join(', '), 'B' + numbers.join(', B'), `${numbers.length} brokers`];
    const room = narrow ? wide - 2 * inset : wide - 2 * inset - used - 10;
    text(pen, names, narrow ? x + inset : x + wide - inset, narrow ? title + 1.35 * em : title, gone.length ? c.lost : c.soft, {
      align: narrow ? 'left' : 'right',
      bold: gone.length > 0,
      room,
    });
  }
  text(pen, 'Clients', 0, title, c.ink, {bold: true, size: narrow ? 0.87 : size});
}

// The other partitions as small squares: blue if clients can use them.
function draw_rest(pen) {
  const c = state.colours,
    {rest, left, height, foot, em, width} = layout;
  if (!rest.length) return;
  const y = height - foot + 0.4 * em,
    room = width - left - 20,
    side = Math.max(3, Math.min(em * 0.9, room / rest.length - 2));
  const lost = rest.filter(one => role_of(last_leader(one, state.now), state.now) !== 'leader').length,
    stalled = rest.filter(one => role_of(last_leader(one, state.now), state.now) === 'stalls').length,
    troubles = [lost > stalled && `${lost - stalled} without a leader`, stalled && `${stalled} waiting for replicas`].filter(Boolean);
  text(
    pen,
    [
      `${rest.length} more partitions: ${troubles.join(', ') || 'all work'}`,
      `${rest.length} more: ${lost ? lost + ' down' : 'all work'}`,
    ],
    left,
    y + em,
    lost ? c.lost : c.soft,
    {room},
  );
  rest.forEach((one, i) => {
    const works = role_of(last_leader(one, state.now), state.now) === 'leader',
      x = left + i * Math.min(side + 2, room / rest.length);
    pen.fillStyle = works ? c.works : c.lost;
    pen.fillRect(x, y + 1.5 * em + (works ? 1 : 0), side, Math.max(3, side * (works ? 0.8 : 1.2)));
  });
}

const role_words = {
  starts: 'elected',
  leader: 'leader',
  follower: 'follower',
  waits: 'no leader',
  asks: 'candidate',
  gone: 'down',
  alone: 'cut-off leader',
  paused: 'paused',
  stalls: 'leader waits',
};
function draw_replicas(pen) {
  const c = state.colours,
    {radius, spot, em, narrow, column} = layout,
    now = state.now;
  const style = {
    starts: [c.works_soft, c.works, c.ink],
    leader: [c.works, c.works, c.on],
    follower: [c.paper, c.works, c.ink],
    waits: [c.paper, c.lost, c.lost],
    asks: [c.paper, c.ink, c.ink],
    gone: [c.fill, c.soft, c.soft],
    alone: [c.lost, c.lost, c.paper],
    stalls: [c.works_soft, c.lost, c.ink],
    paused: [c.fill, c.lost, c.lost],
  };
  const role = [];
  for (const partition of layout.rows) {
    const mine = partition.replicas,
      target = last_leader(partition, now);
    for (const replica of mine) role[replica] = role_of(replica, now);
    const led = role[target] === 'leader';
    for (let a = 0; a < mine.length; ++a)
      for (let b = a + 1; b < mine.length; ++b)
        line(pen, route(mine[a], mine[b]), c.line, 2, [mine[a], mine[b]].some(i => role[i] === 'gone') ? [2, 5] : []);
    line(pen, route(-1, target), led ? c.works_soft : c.lost, 2, led ? [] : [2, 5]);
    dot(pen, layout.client, spot[mine[0]].y - layout.lane, led ? c.works : c.lost, 5, true);
    text(pen, [`Partition ${partition.number}`, `Part. ${partition.number}`, `P${partition.number}`], 0, spot[mine[0]].y + 0.35 * em, led ? c.ink : c.lost, {
      bold: partition.number === data.events.partition[event_at(now)],
      size: narrow ? 0.87 : 1.07,
      room: layout.left - 6,
    });
  }
  draw_messages(pen);
  for (const partition of layout.rows) {
    const bars = bars_of(partition, now);
    partition.replicas.forEach((replica, i) => {
      const {x, y} = spot[replica],
        [fill, edge, ink] = style[role[replica]],
        [all, safe] = bars[i],
        gone = role[replica] === 'gone',
        width = Math.min(narrow ? 3.7 * em : 6.4 * em, column - 26);
      dot(pen, x, y, fill, radius, true);
      pen.strokeStyle = edge;
      pen.lineWidth = role[replica] === 'asks' ? 4 : 2;
      pen.setLineDash(gone ? [3, 4] : []);
      pen.stroke();
      pen.setLineDash([]);
      const broker = data.replicas.broker[replica],
        name = data.brokers.name[broker],
        word = role_words[role[replica]];
      text(pen, [`B${broker}`, String(broker)], x, y + 0.36 * Math.min(em, radius), ink, {
        bold: role[replica] === 'leader',
        align: 'center',
        size: Math.min(1, (0.9 * radius) / em),
        room: 2 * radius - 3,
      });
      // The title of a zone names its broker if there is only one.
      const beside = zone_of(replica).brokers.length > 1 ? [`${name}, ${word}`, name] : [word];
      text(pen, beside, x + radius + 7, y + radius, c.soft, {size: 0.87, room: column / 2 - radius - 16});
      const top = y + radius + 7,
        from = x - width / 2;
      pen.fillStyle = all < 0.98 && !gone ? c.lost_soft : c.line;
      pen.fillRect(from, top, width, 5);
      pen.fillStyle = gone ? c.soft : c.works_soft;
      pen.fillRect(from, top, width * all, 5);
      pen.fillStyle = gone ? c.soft : c.works;
      pen.fillRect(from, top, width * safe, 5);
    });
  }
}

// Draws at most 240 dots, whatever the log holds. Where a flight is too short to be seen, dots fly for 0.4 s and stand for others.
const look = {
  command: ['works', 5, true],
  append: ['works', 5, true],
  written: ['works', 4, false],
  answer: ['works', 4, false],
  heartbeat: ['soft', 3, true],
  poll: ['ink', 7, true],
  vote: ['ink', 7, true],
  yes: ['ink', 6, false],
  no: ['lost', 6, false],
  'hand-over': ['ink', 7, true],
  snapshot: ['works', 7, true],
};
function draw_messages(pen) {
  const {at, took, kind, from, to, names} = data.messages,
    c = state.colours,
    seen = 0.4 * SECOND * speed(),
    {drawn, times} = layout;
  const first = after(times, state.now - Math.max(longest_flight, seen)),
    last = after(times, state.now),
    every = Math.max(1, Math.ceil((last - first) / (speed() > 2 ? 60 : 240)));
  const since = state.speed ? 0 : data.events.at[event_at(state.now)]; // Guided: what arrived before this event is not shown again.
  for (let n = Math.ceil(first / every) * every; n < last; n += every) {
    const i = drawn[Math.min(last - 1, n + Math.floor(((n * 0.618) % 1) * every))], // Not every n-th: partitions take turns.
      lost = took[i] === 0,
      flight = Math.max(lost ? 1000 : took[i], seen),
      share = (state.now - at[i]) / flight;
    if (share > 1 || at[i] + took[i] < since) continue;
    const [colour, radius, full] = look[names[kind[i]]] ?? look.append;
    if (!lost) {
      const [x, y] = along(route(from[i], to[i]), share);
      dot(pen, x, y, c[colour], radius, full);
      continue;
    }
    const [x, y] = along(route(from[i], to[i]), Math.min(0.5, share)),
      arm = 5; // Never arrives: a cross half-way.
    if (share < 0.5) dot(pen, x, y, c.lost, radius, full);
    else {
      line(
        pen,
        [
          [x - arm, y - arm],
          [x + arm, y + arm],
        ],
        c.lost,
      );
      line(
        pen,
        [
          [x - arm, y + arm],
          [x + arm, y - arm],
        ],
        c.lost,
      );
    }
  }
}

function draw_stage() {
  const {pen, width, height} = prepare(by_id('stage'));
  if (layout?.width !== width || layout?.height !== height) arrange(width, height);
  draw_places(pen);
  draw_replicas(pen);
  draw_rest(pen);
}
