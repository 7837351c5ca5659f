// What the loss of a place leaves of the shown cluster's quorums, in numbers and in words.

/**
 * @typedef {'region' | 'zone' | 'node'} Level
 * @typedef {{brokers: Record<Level, string>[], partitions: number[][], quorums: Record<number, string>}} Places
 * @typedef {{alive: number[], quorum: boolean, leader: number | null, moved: boolean}} GroupState
 * @typedef {object} Loss
 * @property {GroupState[]} states
 * @property {number} stopped The number of partitions without a quorum.
 * @property {number} up The replicas that run, in the partition that fares worst.
 * @property {number} size
 * @property {number} needed
 */

/** @type {Level[]} The order is that of a board's `failures`. */
const levels = ['node', 'zone', 'region'];

/** @returns {Places} */
const places = () => cluster.places;

/**
 * The fewest replicas that can form a quorum. Each character of the table stands for one set of replicas.
 * @param {number} size
 */
function least_quorum(size) {
  const members = [...places().quorums[size]].flatMap((holds, set) =>
    holds === '1' ? set.toString(2).replaceAll('0', '').length : [],
  );
  return Math.min(size, ...members);
}

/**
 * @param {string} [place] Without it, nothing is lost.
 * @returns {Loss}
 */
function loss_of(place) {
  /** @type {GroupState[]} */
  const states = after_loss(new Set(place ? [place] : []));
  /** @type {(state: GroupState) => number} */
  const rank = ({quorum, alive}) => (quorum ? 1000 : 0) + alive.length;
  const worst = states.reduce((least, state, i) => (rank(state) < rank(states[least]) ? i : least), 0),
    size = places().partitions[worst].length;
  return {
    states,
    stopped: states.filter(one => !one.quorum).length,
    up: states[worst].alive.length,
    size,
    needed: least_quorum(size),
  };
}

/** @param {Level} level */
const places_at = level => [...new Set(places().brokers.map(broker => broker[level]))];

/**
 * The place whose loss stops the most partitions, or else leaves the fewest replicas.
 * @param {Level} level
 */
function worst_place(level) {
  const all = places_at(level).map(place => ({place, ...loss_of(place)}));
  return all.sort((a, b) => b.stopped - a.stopped || a.up - b.up)[0].place;
}

const replica_noun = () => (places().partitions.length === 1 ? 'broker' : 'replica');

/** @param {Loss} loss */
const replicas_left = ({up, size}) => `${up} of ${counted(size, replica_noun(), replica_noun() + 's')}`;

/**
 * @param {string} title
 * @param {Level} level
 * @param {Loss} loss
 */
function loss_said(title, level, loss) {
  const {states, stopped, up, needed} = loss,
    is_one_group = states.length === 1,
    rest = is_one_group
      ? `${replicas_left(loss)} ${up === 1 ? 'is' : 'are'} left`
      : `a partition keeps ${replicas_left(loss)}`,
    left = `If ${title} fails, ${rest}`;
  if (stopped === 0) {
    const moved = states.filter(one => one.moved).length,
      election = is_one_group
        ? ', and a new leader is elected'
        : `, and ${counted(moved, 'leader moves', 'leaders move')}`;
    return `${left}. The quorum of ${needed} holds${moved > 0 ? election : ''}.`;
  }
  const what =
    stopped === states.length
      ? 'the cluster stops'
      : `${stopped} of ${states.length} partitions ${stopped === 1 ? 'stops' : 'stop'}`;
  const until =
    level === 'region' && cluster.places.failover?.carries > 0 ? ' until operators fail over' : '';
  if (up < needed) return `${left}. Writes need ${needed}, so ${what}${until}.`;
  const why = cluster.places.controllers ? 'the controllers lose their quorum' : 'they form no quorum';
  return `${left}. But ${why}, so ${what}${until}.`;
}

/**
 * What a reader should know before pointing at anything: whether the largest kind of place can fail, and why.
 * @param {(level: Level, place: string) => string} title_of
 * @param {BoardRow['marks']} marks
 */
function layout_said(title_of, marks) {
  /** @type {Level} */
  const level = places_at('region').length > 1 ? 'region' : 'zone';
  const count = places_at(level).length,
    place = worst_place(level),
    loss = loss_of(place);
  if (loss.stopped === 0) {
    const whose = loss.states.length === 1 ? 'The cluster' : 'Each partition',
      {mark, text} = marks[level],
      caveat = mark === null || mark === 'good' ? '' : ` But requests fail for ${tight(text.slice(2))}.`;
    const margin = `${whose} keeps at least ${replicas_left(loss)}, and needs ${loss.needed}.`;
    return `The quorum survives the loss of any ${level}. ${margin}${caveat}`;
  }
  if (places().brokers.length === 1)
    return 'There is only one broker, so the cluster stops whenever it fails.';
  if (count === 1) return `All brokers are in one ${level}, so the cluster stops when that ${level} fails.`;
  const needs_majority = 2 * loss.needed > loss.size && loss.up < loss.needed && loss.size > 2;
  const lesson =
    count === 2 && needs_majority && !cluster.places.failover
      ? ` Two ${level}s are not enough, because one always holds at least half of the ${replica_noun()}s.`
      : '';
  return loss_said(title_of(level, place), level, loss) + lesson;
}

export {layout_said, levels, loss_of, loss_said, places, places_at, worst_place};
