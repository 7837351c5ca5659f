// Draws the zones, replicas and messages of one design at the present instant.
import {along, route} from './layout.mjs';
import {SECOND, after} from './log.mjs';
import {box, circle, cross, line, look, text} from './pen.mjs';
import {player, shot_at, speed} from './player.mjs';

const GAP = 3; // Half the space between two zones.

/** @type {(pen: Pen, reel: Reel, layout: Layout) => void} */
function draw_regions(pen, {log}, {zones, left, column, em, top}) {
  if (top === 0) return;
  for (const region of new Set(zones.map(zone => zone.region))) {
    const inside = zones.filter(zone => zone.region === region),
      x = left + column * inside[0].first + GAP,
      wide = column * inside.reduce((sum, zone) => sum + zone.slots, 0) - 2 * GAP;
    /** @type {(size: number, names: string[]) => number} */
    const write = (size, names) =>
        text(pen, names, [x + wide / 2, top - 0.7 * em], look.colours.soft, {align: 'center', size, room: wide, cut: size < 1}),
      name = log.places.name[region];
    if (!write(1, [name])) write(0.82, [name, name.replace(/^[a-z]{2}-/, '')]);
    line(pen, [[x, top - 4], [x + wide, top - 4]], look.colours.other, 1);
  }
}

/** @type {(pen: Pen, reel: Reel, layout: Layout) => void} */
function draw_zones(pen, {log, role_of, say}, {zones, left, column, em, top, height}) {
  const c = look.colours,
    gone = new Set(log.replicas.broker.filter((_, replica) => role_of(replica, player.now) === 'gone')),
    {at, until, place} = log.place_faults,
    hit = place.filter((_, i) => at[i] <= player.now && player.now < until[i]);
  for (const zone of zones) {
    const down = zone.brokers.filter(broker => gone.has(broker)).length,
      is_hit = hit.includes(zone.i) || hit.includes(zone.region),
      x = left + column * zone.first + GAP,
      wide = column * zone.slots - 2 * GAP,
      inset = Math.min(10, wide / 12),
      y = top + 1.5 * em,
      names = [/^(zone|hall)/.test(zone.name) ? zone.name : `${say('Zone')} ${zone.name}`, zone.name];
    box(pen, [x, top + 1], wide, height - top - 2, 9, is_hit ? c.lost_tint : c.fill, is_hit ? c.lost : undefined);
    const taken = text(pen, names, [x + inset, y], is_hit ? c.lost : c.ink, {bold: true, room: wide - 2 * inset, cut: true}),
      states = is_hit ? [down > 0 ? 'down' : 'fault', '✕'] : [say(`${down} broker${down > 1 ? 's' : ''} down`), `${down} down`];
    if (is_hit || down > 0) text(pen, states, [x + wide - inset, y], c.lost, {bold: true, align: 'right', room: wide - 2 * inset - taken - 6});
  }
}

/** @type {(pen: Pen, reel: Reel, layout: Layout, partition: Partition) => void} */
function draw_links(pen, reel, layout, partition) {
  const c = look.colours,
    in_order = partition.replicas.toSorted((a, b) => layout.column_of[a] - layout.column_of[b]),
    leader = reel.last_leader(partition, player.now),
    is_led = reel.is_led(partition, player.now);
  in_order.slice(1).forEach((replica, i) => {
    const is_broken = [replica, in_order[i]].some(one => reel.role_of(one, player.now) === 'gone');
    line(pen, [layout.spots[in_order[i]], layout.spots[replica]], is_broken ? c.other : c.works_soft, is_broken ? 1 : 2, is_broken ? [2, 5] : []);
  });
  const way = route(layout, -1, leader);
  line(pen, way, is_led ? c.works : c.lost, 1.5, is_led ? [] : [3, 4]);
  box(pen, [0, way[0][1] - 5], 10, 10, 2, is_led ? c.works : c.lost);
}

/** @type {Record<string, [words: string, fill: string, edge: string, ink: string]>} */
const role_looks = {
  leader: ['leader', 'works', 'works', 'on_works'],
  follower: ['', 'paper', 'works', 'ink'],
  starts: ['elected', 'works_soft', 'works', 'ink'],
  waits: ['waits', 'paper', 'lost', 'lost'],
  asks: ['candidate', 'paper', 'ink', 'ink'],
  gone: ['down', 'paper', 'other', 'soft'],
  alone: ['cut off', 'lost', 'lost', 'paper'],
  stalls: ['waits', 'works_soft', 'lost', 'ink'],
  paused: ['paused', 'fill', 'lost', 'lost'],
};

/** @type {(pen: Pen, reel: Reel, layout: Layout, partition: Partition) => void} */
function draw_replicas(pen, reel, {radius, spots, em, column, row}, partition) {
  const c = look.colours,
    bars = reel.bars_of(partition, player.now);
  partition.replicas.forEach((replica, i) => {
    const [x, y] = spots[replica],
      role = reel.role_of(replica, player.now),
      [words, fill, edge, ink] = role_looks[role],
      is_gone = role === 'gone',
      broker = reel.log.replicas.broker[replica],
      size = Math.min(1.25, (0.85 * radius) / em);
    circle(pen, [x, y], radius, c[fill], c[edge], role === 'asks' ? 3.5 : 2, is_gone ? [3, 4] : []);
    const names = [reel.say('Broker')[0] + broker, String(broker)];
    text(pen, names, [x, y + 0.36 * size * em], c[ink], {bold: role === 'leader', align: 'center', size, room: 2 * radius - 3});
    const [written, committed] = bars[i],
      wide = 2 * radius + 4,
      top = y + radius + 5;
    box(pen, [x - wide / 2, top], wide, 4, 2, written < 0.98 && !is_gone ? c.lost_soft : c.line);
    box(pen, [x - wide / 2, top], wide * written, 4, 2, is_gone ? c.other : c.works_soft);
    box(pen, [x - wide / 2, top], wide * committed, 4, 2, is_gone ? c.other : c.works);
    if (!words) return;
    const choices = role === 'asks' ? [words, 'asks'] : [words];
    if (row / 2 - radius > 2.1 * em) text(pen, choices, [x, top + 1.4 * em], c.soft, {align: 'center', size: 0.93, room: column - 8});
    else text(pen, choices, [x + radius + 4, y + radius], c.soft, {size: 0.86, room: column / 2 - radius - 8});
  });
}

/** @type {Record<string, [colour: string, radius: number, is_full: boolean]>} */
const message_looks = {
  command: ['works', 4.5, true],
  append: ['works', 4.5, true],
  written: ['works', 3.5, false],
  answer: ['works', 3.5, false],
  heartbeat: ['soft', 3, true],
  poll: ['ink', 6, true],
  vote: ['ink', 6, true],
  yes: ['ink', 5, false],
  no: ['lost', 5, false],
  'hand-over': ['ink', 6, true],
  snapshot: ['works', 6, true],
};

/**
 * Draws a limited number of dots, whatever the log holds. If a flight is too short to be seen, its dot flies for 0.4 s.
 * @type {(pen: Pen, reel: Reel, layout: Layout) => void}
 */
function draw_messages(pen, reel, layout) {
  const {at, took, kind, from, to, names} = reel.log.messages,
    c = look.colours,
    seen = 0.4 * SECOND * speed(),
    first = after(layout.sent, player.now - Math.max(reel.longest_flight, seen)),
    last = after(layout.sent, player.now),
    every = Math.max(1, Math.ceil((last - first) / (layout.rows.length * (speed() > 0.1 ? 8 : 60)))),
    since = player.speed ? 0 : shot_at(player.now).at; // What arrived before this caption is not shown again.
  for (let n = Math.ceil(first / every) * every; n < last; n += every) {
    const i = layout.messages[Math.min(last - 1, n + Math.floor(((n * 0.618) % 1) * every))], // Not every n-th: partitions take turns.
      is_lost = took[i] === 0,
      share = (player.now - at[i]) / Math.max(is_lost ? 1000 : took[i], seen);
    if (share > 1 || at[i] + took[i] < since) continue;
    const [name, radius, is_full] = message_looks[names[kind[i]]],
      colour = is_lost ? c.lost : c[name],
      place = along(route(layout, from[i], to[i]), is_lost ? Math.min(0.5, share) : share);
    if (is_lost && share >= 0.5) cross(pen, place, 4, colour);
    else if (is_full) circle(pen, place, radius, colour);
    else circle(pen, place, radius, c.paper, colour);
  }
}

/** @type {(pen: Pen, reel: Reel, layout: Layout) => void} */
function draw_stage(pen, reel, layout) {
  draw_regions(pen, reel, layout);
  draw_zones(pen, reel, layout);
  for (const partition of layout.rows) draw_links(pen, reel, layout, partition);
  if (!player.is_on_poster) draw_messages(pen, reel, layout);
  for (const partition of layout.rows) draw_replicas(pen, reel, layout, partition);
}

export {draw_stage};
