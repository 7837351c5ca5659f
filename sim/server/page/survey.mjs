// The shown design among those that compete with it: the tried ones, and its neighbours. The event
// `surveyed` gives a Survey after each comparison, and again when the neighbours have been evaluated.
import {alternatives_to} from './neighbours.mjs';

/** @typedef {Pick<Tried, 'id' | 'point' | 'recipe'> & {words: string, fields: string[]}} Neighbour */

const pause_ms = 200, // Another change often follows at once. The best changes wait longer, and so come second.
  // Neighbours that take longer than this wait until the best changes are known.
  first_attempt_ms = 2500,
  second_pause_ms = 1000,
  known_neighbours = recent_answers();
let timer = 0,
  slow_design = ''; // The key of the recipe whose first attempt ran out of time.
/** @type {Survey | null} */
let latest = null;

/**
 * What distinguishes a design from another in a few words: "5 members".
 * @param {Tried} one
 * @param {Tried[]} others
 */
function distinct_words({parts}, others) {
  const changed = Object.keys(parts).filter(field =>
    others.some(other => other.parts[field] !== parts[field]),
  );
  /** @type {(field: string) => boolean} */
  const follows = field =>
    (changed.includes('regions') && /^(zones|region\d|rtt)/.test(field)) ||
    (field === 'replicas' && changed.includes('brokers') && !parts.partitions);
  return changed.flatMap(field => (follows(field) ? [] : parts[field])).join(', ');
}

/**
 * The first design of the chart is named by its size, and each later one by what has changed since.
 * @param {Tried} one
 */
function short_name(one) {
  const rivals = kept.tried.filter((_, i) => comparison?.apart[i] === ''),
    first = rivals.includes(one) ? rivals[0] : one,
    {brokers, regions, zones} = one.parts,
    size = brokers && `${brokers}, ${parseInt(regions) > 1 ? regions : zones}`;
  return one.name ?? reworded((one === first ? size : distinct_words(one, [first])) || tried_name(one.id));
}

/**
 * The least and the most value of each usual column. While neighbours are missing, the earlier ranges stay,
 * so that axes and bars move only once.
 * @type {(board: Board, is_complete: boolean) => Survey['ranges']}
 */
function ranges_of(board, is_complete) {
  const has_same_units = [0, 3].every(i => latest?.board.columns[i].unit === board.columns[i].unit),
    earlier =
      !is_complete && has_same_units && latest?.product === kept.shown?.product ? latest?.ranges : null;
  return [0, 1, 2, 3].map(column => {
    const values = [
      ...board.rows.map(row => row.cells[column].value ?? 0),
      ...(earlier?.[column] ?? []),
    ].filter(one => one > 0);
    return values.length > 0 ? [Math.min(...values), Math.max(...values)] : [];
  });
}

/** @type {(compared: Comparison, neighbours: Neighbour[], is_complete: boolean) => void} */
function publish({overview: {board, trades}}, neighbours, is_complete) {
  /** @type {(row: BoardRow) => Rival} */
  function rival_of(row) {
    const at = row.point ?? 0,
      tried = kept.tried[at],
      {id, recipe, words, fields} = tried
        ? {...tried, words: short_name(tried), fields: undefined}
        : neighbours[at - kept.tried.length];
    const open = () => open_design({...recipe, fields}, tried ? 'tried' : 'fields');
    return {id, row, tried, words: tried ? words : reworded(words), trade: trades[at], open};
  }
  const ranges = ranges_of(board, is_complete);
  latest = {board, rivals: board.rows.map(rival_of), ranges, is_complete, product: kept.shown?.product ?? ''};
  announce('surveyed', latest);
}

/**
 * As ask_design(), but it gives up at a time of performance.now().
 * @type {(recipe: Recipe, deadline: number) => Promise<Answered<Design>>}
 */
async function ask_design_until(recipe, deadline) {
  const result = ask_design(recipe, 'Trying similar designs'),
    request = running,
    alarm = Number.isFinite(deadline)
      ? setTimeout(() => request?.abort('too slow'), deadline - performance.now())
      : 0;
  return result.finally(() => clearTimeout(alarm));
}

/**
 * An alternative that the product or the place does not allow is left out.
 * @param {Design} design
 * @param {number} deadline
 * @returns {Promise<{all: Neighbour[], cancelled?: string}>} If it was cancelled, some are missing.
 */
async function evaluate_neighbours(design, deadline) {
  /** @type {Neighbour[]} */
  const all = [];
  for (const {words, changes} of alternatives_to(design)) {
    if (kept.view !== 'design') return {all, cancelled: 'by another request'};
    const recipe = {...design.recipe, changes: [...design.recipe.changes, ...changes]},
      {answer, cancelled} = await ask_design_until(recipe, deadline);
    if (cancelled) return {all, cancelled};
    // Only places that hold a replica count, so a design may end up with fewer than it was given.
    const is_as_asked = answer?.values.some(
      one => one.name === changes[0].field && one.value === changes[0].value,
    );
    if (answer && is_as_asked && !all.some(one => one.id === answer.id))
      all.push({
        id: answer.id,
        point: answer.point,
        recipe: answer.recipe,
        words,
        fields: changes.map(one => one.field),
      });
  }
  return {all};
}

// It runs only while the page has no other request, and every other request interrupts it.
async function add_neighbours() {
  const design = kept.shown,
    compared = comparison;
  if (kept.view !== 'design' || !design || !compared || latest?.is_complete) return;
  if (running || kept.wanted) return survey_soon();
  const key = recipe_key(design.recipe),
    deadline = key === slow_design ? Infinity : performance.now() + first_attempt_ms;
  /** @type {{all: Neighbour[], cancelled?: string}} */
  const found_now = known_neighbours.get(key) ?? (await evaluate_neighbours(design, deadline));
  if (found_now.cancelled === 'by another request') return survey_soon();
  const is_complete = found_now.cancelled !== 'too slow';
  if (is_complete) known_neighbours.set(key, found_now);
  else slow_design = key;
  const room = setup.most_tried - kept.tried.length,
    untried = found_now.all.filter(one => !kept.tried.some(other => other.id === one.id)).slice(0, room);
  /** @type {Answered<Comparison>} */
  const {answer, cancelled} = untried.length > 0 ? await ask_comparison(untried) : {};
  if (cancelled === 'by another request' || comparison !== compared) return survey_soon();
  publish(answer ?? compared, answer ? untried : [], is_complete);
  if (!is_complete) survey_soon(second_pause_ms);
}

function survey_soon(after_ms = pause_ms) {
  clearTimeout(timer);
  timer = setTimeout(add_neighbours, after_ms);
}

when('compared', () => {
  if (comparison) publish(comparison, [], false);
  survey_soon();
});

export {distinct_words, short_name, survey_soon};
