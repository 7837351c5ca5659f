// The obvious alternatives to a design, as changes of its fields.

/** @typedef {{words: string, changes: Change[]}} Alternative */

/** @type {(words: string, counts: Record<string, number>) => Alternative} */
const alternative = (words, counts) => ({
  words,
  changes: Object.entries(counts).map(([field, value]) => ({field, value: String(value)})),
});

/**
 * Even numbers of replicas tolerate no more failures than the odd ones below them, so they are left out.
 * @param {number} count
 */
const odd_neighbours = count =>
  [count - 1 - (count % 2), count + 1 + (count % 2)].filter(one => one >= 3 && one <= 7);

/** @param {Record<string, number | undefined>} counts */
function other_sizes({brokers = 0, replicas = 0, partitions}) {
  // A cluster without partitions is one group, and each of its servers is a replica.
  if (!partitions)
    return odd_neighbours(brokers).map(count => alternative(`${count} brokers`, {brokers: count}));
  const most_doubled = 12,
    twice = {brokers: 2 * brokers, partitions: Math.max(partitions, 2 * brokers)};
  return [
    ...odd_neighbours(replicas)
      .filter(count => count <= 5)
      .map(count => alternative(`${count} replicas`, {replicas: count})),
    ...(brokers >= 3 && brokers <= most_doubled ? [alternative(`${twice.brokers} brokers`, twice)] : []),
  ];
}

/** @param {Record<string, number | undefined>} counts */
function other_places({brokers = 0, regions = 1, zones}) {
  const in_regions = regions === 3 || brokers < 3 ? [] : [alternative('3 regions', {regions: 3})];
  if (regions > 1) return [alternative('1 region', {regions: 1, zones: 3}), ...in_regions];
  const counts = [1, 2, 3].filter(count => count !== zones && count <= brokers);
  return [
    ...counts.map(count => alternative(counted(count, 'zone', 'zones'), {zones: count})),
    ...in_regions,
  ];
}

/**
 * A scenario with several clusters has no such fields, and so no alternatives.
 * @param {Design} design
 */
function alternatives_to({values}) {
  const counts = Object.fromEntries(values.map(one => [one.name, Number(one.value)]));
  return counts.brokers ? [...other_sizes(counts), ...other_places(counts)] : [];
}

export {alternatives_to};
