/// <reference path="types.d.ts" />
// The recorded logs, and what they say about an instant. Columns are sorted by time, so every question is a binary search.
const SECOND = 1e6;

/**
 * The number of entries at or before this time.
 * @param {number[]} column
 * @param {number} time
 */
function after(column, time) {
  let low = 0,
    high = column.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (column[middle] <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Finds the last row of a table that has a key and is not later than a time. Before the key's first row, it gives that row.
 * @param {number[]} at
 * @param {number[]} keys
 * @returns {(key: number, time: number) => number} The row's index, or -1 if the key has none.
 */
function row_finder(at, keys) {
  /** @type {Map<number, {at: number[], rows: number[]}>} */
  const tables = new Map();
  keys.forEach((key, row) => {
    const table = tables.get(key) ?? {at: [], rows: []};
    table.at.push(at[row]);
    table.rows.push(row);
    tables.set(key, table);
  });
  return (key, time) => {
    const table = tables.get(key);
    return table ? table.rows[Math.max(0, after(table.at, time) - 1)] : -1;
  };
}

/** @param {Log} log */
function partitions_of(log) {
  /** @type {Partition[]} */
  const all = [];
  log.replicas.partition.forEach((number, replica) => {
    all[number - 1] ??= {number, replicas: [], at: [], leader: [], longest: 0, most: 20, changes: 0, lost: Infinity};
    all[number - 1].replicas.push(replica);
  });
  /** @param {number} replica */
  const of = replica => all[log.replicas.partition[replica] - 1];
  log.roles.at.forEach((at, i) => {
    const one = of(log.roles.replica[i]),
      role = log.roles.names[log.roles.role[i]];
    if (role === 'leader' || role === 'stalls') {
      one.at.push(at);
      one.leader.push(log.roles.replica[i]);
    }
    if (role === 'waits') one.lost = Math.min(one.lost, at);
    if (at > 0) ++one.changes;
  });
  // How far a replica's log lags behind at most.
  /** @type {Map<number, number>} */
  const written = new Map();
  log.entries.replica.forEach((replica, i) => {
    const one = of(replica);
    one.most = Math.max(one.most, one.longest - (written.get(replica) ?? one.longest));
    one.longest = Math.max(one.longest, log.entries.written[i]);
    written.set(replica, log.entries.written[i]);
  });
  for (const [replica, last] of written) of(replica).most = Math.max(of(replica).most, of(replica).longest - last);
  return all;
}

/**
 * If not all partitions get a row, those of the captions come first, then those that lose their leader, then others that change.
 * @param {Log} log
 * @param {Partition[]} partitions
 */
function by_interest(log, partitions) {
  const captioned = new Set(log.events.partition);
  /** @param {Partition} one */
  const rank = one => (one.number === log.partition ? -2 : captioned.has(one.number) ? -1 : Math.min(one.lost, log.length));
  return partitions.toSorted((a, b) => rank(a) - rank(b) || (a.lost === Infinity ? b.changes - a.changes : 0) || a.number - b.number);
}

/** @param {Log} log */
function read_log(log) {
  const partitions = partitions_of(log),
    role_row = row_finder(log.roles.at, log.roles.replica),
    entries_row = row_finder(log.entries.at, log.entries.replica),
    quorum_row = row_finder(log.quorums.at, log.quorums.partition);
  /** @type {(replica: number, time: number) => string} */
  const role_of = (replica, time) => log.roles.names[log.roles.role[role_row(replica, time)]];
  /** @type {(partition: Partition, time: number) => number} */
  const last_leader = (partition, time) => partition.leader[Math.max(0, after(partition.at, time) - 1)] ?? partition.replicas[0];
  return {
    log,
    partitions,
    ranked: by_interest(log, partitions),
    spans: log.spans.at.map((at, i) => ({at, until: log.spans.until[i], kind: log.spans.names[log.spans.kind[i]]})),
    longest_flight: log.messages.took.reduce((most, took) => Math.max(most, took), 1000),
    role_of,
    last_leader,
    /** @type {(partition: Partition, time: number) => boolean} */
    is_led: (partition, time) => role_of(last_leader(partition, time), time) === 'leader',
    /** @param {number} time */
    event_at: time => Math.max(0, after(log.events.at, time) - 1),
    /** @type {(text: string) => string} Puts the product's nouns into a text. */
    say: text => with_nouns(text, log.nouns),
    /** @type {(group: number, time: number) => Quorum | undefined} Group 0 is that of the controllers. */
    quorum_of(group, time) {
      const row = quorum_row(group, time),
        {up, of, needed, lost} = log.quorums;
      return row < 0 ? undefined : {up: up[row], of: of[row], needed: needed[row], is_lost: lost[row] > 0 || up[row] < needed[row]};
    },
    /** @type {(partition: Partition, time: number) => number[][]} Each replica's written and committed entries, as shares of a bar. */
    bars_of(partition, time) {
      const rows = partition.replicas.map(replica => entries_row(replica, time)),
        lengths = rows.map(row => [log.entries.written[row] ?? 0, log.entries.committed[row] ?? 0]),
        longest = Math.max(...lengths.map(one => one[0]));
      return lengths.map(([all, safe]) => [all, Math.min(all, safe)].map(one => Math.max(0, 1 - (longest - one) / partition.most)));
    },
  };
}

/** @type {Log[]} */
const logs = data.films ?? [data];
const reels = logs.map(read_log),
  is_pair = reels.length > 1,
  film_length = logs[0].length;

/**
 * "12.5 s"; in longer films "3:20.5", "1:03:20" or "2 d 1:03:20".
 * @param {number} time
 */
function clock_text(time, digits = 0) {
  const unit = 10 ** digits,
    all = Math.floor((time / SECOND) * unit + 1e-6) / unit;
  if (film_length < 120 * SECOND) return all.toFixed(digits) + ' s';
  const days = Math.floor(all / 86400),
    hours = Math.floor(all / 3600) % 24,
    minutes = Math.floor(all / 60) % 60;
  /** @param {number} n */
  const two = (n, more = 0) => n.toFixed(more).padStart(more ? more + 3 : 2, '0');
  if (days && digits === 0 && all % 86400 === 0) return `${days} d`;
  return (days ? `${days} d ` : '') + (days || hours ? `${hours}:${two(minutes)}` : minutes) + ':' + two(all % 60, digits);
}

/** @type {(words: string) => string} "broker 0" and "5 s" stay on one line. */
const unbroken = words => words.replace(/(?<=[a-z]) (?=\d+\b(?![.,]\d| of| %| (ms|s|min|h|days)\b))|(?<=\d) (?=(ms|s|min|h|days)\b|%)/g, '\u00a0');

export {SECOND, after, clock_text, film_length, is_pair, read_log, reels, unbroken};
