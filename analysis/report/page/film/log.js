'use strict';
// The recorded log (`data`) and what happens at an instant. Columns are sorted by time, so every question is a binary search.
const SECOND = 1e6;

// The number of entries at or before this time.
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

// One small table for each replica.
function by_replica(rows, names) {
  const tables = data.replicas.partition.map(() => Object.fromEntries(['at', ...names].map(name => [name, []])));
  rows.at.forEach((_, i) => {
    for (const name of ['at', ...names]) tables[rows.replica[i]][name].push(rows[name][i]);
  });
  return tables;
}
const roles = by_replica(data.roles, ['role']),
  logs = by_replica(data.entries, ['written', 'committed']);
const role_of = (replica, time) => data.roles.names[roles[replica].role[Math.max(0, after(roles[replica].at, time) - 1)]];

// Each partition: its replicas, and who led it from when on.
const partitions = new Map();
data.replicas.partition.forEach((number, replica) => {
  if (!partitions.has(number)) partitions.set(number, {number, replicas: [], at: [], leader: [], longest: 0, most: 20, changes: 0, lost: Infinity});
  partitions.get(number).replicas.push(replica);
});
const partition_of = replica => partitions.get(data.replicas.partition[replica]);
data.roles.at.forEach((at, i) => {
  const one = partition_of(data.roles.replica[i]),
    role = data.roles.names[data.roles.role[i]];
  if (role === 'leader' || role === 'stalls') {
    one.at.push(at);
    one.leader.push(data.roles.replica[i]);
  }
  if (role === 'waits') one.lost = Math.min(one.lost, at);
  if (at > 0) ++one.changes;
});
const last_leader = (partition, time) => partition.leader[Math.max(0, after(partition.at, time) - 1)] ?? partition.replicas[0];

// How far a replica's log can lag behind: a bar shows the newest `most` entries of its partition.
const written = data.replicas.partition.map(() => undefined);
data.entries.at.forEach((_, i) => {
  const replica = data.entries.replica[i],
    one = partition_of(replica);
  if (written[replica] !== undefined) one.most = Math.max(one.most, one.longest - written[replica]);
  one.longest = Math.max(one.longest, data.entries.written[i]);
  written[replica] = data.entries.written[i];
});
written.forEach((last, replica) => {
  const one = partition_of(replica);
  one.most = Math.max(one.most, one.longest - (last ?? 0));
});
// Written and committed entries of each of the partition's replicas, as shares of a bar.
function bars_of(partition, time) {
  const now = partition.replicas.map(replica => {
    const i = after(logs[replica].at, time) - 1;
    return i < 0 ? [0, 0] : [logs[replica].written[i], logs[replica].committed[i]];
  });
  const longest = Math.max(...now.map(one => one[0])),
    share = length => Math.max(0, 1 - (longest - length) / partition.most);
  return now.map(([all, safe]) => [share(all), share(Math.min(all, safe))]);
}

// Which partitions get a row if not all fit: first those of the captions, then those that lose their leader, then others that change.
const captioned = new Set(data.events.partition);
const rank = one => (one.number === data.partition ? -2 : captioned.has(one.number) ? -1 : one.lost);
const by_change = (a, b) => (a.lost === Infinity ? b.changes - a.changes : 0);
const ranked = [...partitions.values()].sort((a, b) => (rank(a) === rank(b) ? by_change(a, b) || a.number - b.number : rank(a) - rank(b)));
const longest_flight = data.messages.took.reduce((most, took) => Math.max(most, took), 1000);
const event_at = time => Math.max(0, after(data.events.at, time) - 1);

// Speed of the guided film: each event stays for as long as its words take to read.
function guided(time) {
  const i = event_at(time),
    span = (data.events.at[i + 1] ?? data.length) - data.events.at[i],
    words = (data.events.text[i] + ' ' + data.events.why[i]).split(' ').length;
  return Math.max(1e-6, span / SECOND / (1.2 + 0.2 * words));
}
