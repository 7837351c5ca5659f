// Where things are on a stage: a column for each replica of a zone, and a row for each partition that is shown.
import {look} from './pen.mjs';

/**
 * The zones in the order of their regions, and the column of each replica.
 * @param {Reel} reel
 */
function columns_of({log, partitions}) {
  const {places, brokers, replicas} = log,
    zones = places.name
      .map((name, i) => ({name, i, region: places.in[i], brokers: brokers.place.flatMap((place, b) => (place === i ? [b] : [])), first: 0, slots: 1}))
      .filter(zone => places.kind[zone.i] === 'zone')
      .sort((a, b) => a.region - b.region || a.i - b.i),
    zone_of = replicas.broker.map(broker => zones.filter(zone => zone.i === brokers.place[broker])[0]),
    slot_of = replicas.broker.map(() => 0);
  for (const partition of partitions)
    for (const replica of partition.replicas) {
      const zone = zone_of[replica];
      slot_of[replica] = partition.replicas.filter(other => zone_of[other] === zone && replicas.broker[other] < replicas.broker[replica]).length;
      zone.slots = Math.max(zone.slots, slot_of[replica] + 1);
    }
  const count = zones.reduce((first, zone) => (zone.first = first) + zone.slots, 0);
  return {zones, count, column_of: slot_of.map((slot, replica) => zone_of[replica].first + slot)};
}

/**
 * @param {Reel} reel
 * @param {{width: number, height: number, least_row: number, has_regions: boolean, captioned: number}} room
 *   `least_row` is the height that a meter needs. `captioned` is the partition that must get a row, or 0.
 */
function arrange(reel, {width, height, least_row, has_regions, captioned}) {
  const {zones, count, column_of} = columns_of(reel),
    em = look.size,
    left = 1.1 * em,
    top = has_regions ? 1.7 * em : 0,
    head = top + 2.2 * em,
    column = (width - left) / count,
    rows = reel.ranked.slice(0, Math.max(1, Math.floor((height - head) / least_row)));
  if (captioned && !rows.some(one => one.number === captioned)) rows[rows.length - 1] = reel.partitions[captioned - 1];
  rows.sort((a, b) => a.number - b.number);
  const row = (height - head) / rows.length,
    radius = Math.max(3, Math.min(2 * em, column * 0.32, row * 0.26));
  /** @type {Point[]} */
  const spots = [];
  rows.forEach((partition, i) => {
    for (const replica of partition.replicas) spots[replica] = [left + column * (column_of[replica] + 0.5), head + row * (i + 0.5)];
  });
  // Only the messages of the rows are drawn.
  const {at, from, to} = reel.log.messages,
    messages = [...at.keys()].filter(i => spots[Math.max(from[i], to[i])]);
  return {
    ...{width, height, em, left, top, head, column, row, radius, zones, column_of, rows, spots, messages},
    lane: radius + Math.min(1.6 * em, row * 0.19), // How far above its replicas the clients of a partition send.
    rest: reel.partitions.filter(one => !rows.includes(one)),
    sent: messages.map(i => at[i]),
  };
}

/**
 * The way of a message. Neighbours are joined directly; the way to others and to clients (-1) runs above the row.
 * @type {(layout: Layout, from: number, to: number) => Point[]}
 */
function route({spots, column_of, lane, radius}, from, to) {
  if (from < 0 || to < 0) {
    const [x, y] = spots[Math.max(from, to)];
    /** @type {Point[]} */
    const way = [[5, y - lane], [x, y - lane], [x, y - radius]];
    return from < 0 ? way : way.reverse();
  }
  const [[a, y], [b]] = [spots[from], spots[to]],
    side = Math.sign(b - a) * radius,
    above = y - (lane + radius) / 2;
  if (Math.abs(column_of[from] - column_of[to]) === 1) return [[a + side, y], [b - side, y]];
  return [[a + side / 2, y - 0.85 * radius], [a + side / 2, above], [b - side / 2, above], [b - side / 2, y - 0.85 * radius]];
}

/** @type {(way: Point[], share: number) => Point} */
function along(way, share) {
  const lengths = way.slice(1).map((point, i) => Math.hypot(point[0] - way[i][0], point[1] - way[i][1]));
  let left = share * lengths.reduce((sum, one) => sum + one, 0),
    i = 0;
  while (i < lengths.length - 1 && left > lengths[i]) left -= lengths[i++];
  const part = lengths[i] ? Math.min(1, left / lengths[i]) : 0;
  return [way[i][0] + (way[i + 1][0] - way[i][0]) * part, way[i][1] + (way[i + 1][1] - way[i][1]) * part];
}

export {along, arrange, route};
