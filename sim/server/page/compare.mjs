// The view "Compare": the candidates side by side, and their decision paper.
import {name_design, name_field} from './candidates.mjs';
import {still_assumed} from './controls.mjs';
import {film_offer} from './side_by_side.mjs';
import {distinct_words} from './survey.mjs';

/**
 * @typedef {{headings: {title: string}[], rows: string[][], notes: string[]}} SideBySide
 * @typedef {object} Compared
 * @property {{title: string, sentences: string[], alarms: string[], board: Board, table: SideBySide}} answer
 * @property {string} page
 * @property {boolean} has_same_terms
 */

// The shown design takes part even if it has no name. So does the pinned one, if it competes with that.
const entrants = () =>
  kept.tried.filter(
    ({id, name}, i) => name || id === kept.shown?.id || (id === kept.pinned && comparison?.apart[i] === ''),
  );

/**
 * A design without a name is called by its letter, and by what distinguishes it if that is short.
 * @param {Tried} one
 */
function title_of(one) {
  const words = reworded(distinct_words(one, entrants()));
  return one.name ?? `Design ${one.letter}${words && words.length <= 24 ? ` (${words})` : ''}`;
}

/**
 * Gives the others the load and the requirements of one candidate: all of them, or none.
 * @param {Tried} model
 * @param {Tried[]} all
 * @returns {Promise<Problem[]>}
 */
async function share_demands(model, all) {
  /** @type {Answered<Design>} */
  const {answer, errors = []} = await ask_design(model.recipe);
  if (!answer) return errors;
  /** @type {(one: Tried) => Promise<Answered<Design>>} */
  const with_demands = ({recipe}) => ask_design({...recipe, changes: [...recipe.changes, ...answer.demands]});
  // The demands also write defaults, such as the currency. A design that equals the model ends up as this one.
  const {answer: twin, errors: refusal = []} = await with_demands(model);
  if (!twin) return refusal;
  /** @type {Map<string, ReturnType<typeof tried_entry>>} */
  const changed = new Map();
  let pinned = kept.pinned;
  for (const one of all.filter(other => other.id !== model.id)) {
    const {answer: design, errors: reasons} = await with_demands(one);
    if (!design) return [{what: `Nothing was changed. ${title_of(one)}: ${reasons?.[0].what ?? 'cancelled'}`}];
    const id = design.id === twin.id ? model.id : design.id,
      is_repeated = [model, ...changed.values()].some(other => other.id === id);
    if (is_repeated && (one.name || one.id !== kept.pinned))
      return [{what: `Nothing was changed, because ${title_of(one)} would equal another candidate. Remove it first`}];
    if (one.id === kept.pinned) pinned = id;
    if (!is_repeated) changed.set(one.id, tried_entry(design));
  }
  // Each keeps its letter, its name and its place.
  const ids = [...changed.values()].map(one => one.id),
    shown = changed.get(kept.shown?.id ?? '');
  keep({
    tried: kept.tried.filter(one => changed.has(one.id) || !ids.includes(one.id)).map(one => ({...one, ...changed.get(one.id)})),
    pinned,
    is_pin_chosen: kept.is_pin_chosen || (pinned !== kept.pinned && !changed.has(kept.pinned ?? '')),
  });
  if (shown) await open_design(shown.recipe, 'tried');
  return [];
}

// Gives the pinned design and the candidates of the shown product its load and its requirements.
async function share_load() {
  const shown = kept.tried.find(one => one.id === kept.shown?.id),
    others = kept.tried.filter(one => one.product === shown?.product && (one.name || one.id === kept.pinned));
  const problems = shown ? await undisturbed(() => share_demands(shown, others), '#views') : [];
  await change_tried({});
  return problems;
}

/** @param {Tried} one */
function candidate_card(one) {
  const name = title_of(one);
  async function open() {
    if (await open_design(one.recipe, 'tried')) open_view('design', 'with focus');
  }
  const save = () => save_file(`${name.toLowerCase().replace(/[^\p{L}\d]+/gu, '-').replace(/-$/, '')}.yaml`, 'text/yaml', one.text);
  async function remove() {
    const other = entrants().find(rival => rival.id !== one.id);
    name_design(one.id, '');
    if (other && one.id === kept.pinned) keep({pinned: other.id, is_pin_chosen: true});
    await (other && one.id === kept.shown?.id ? open_design(other.recipe, 'tried') : change_tried({}));
  }
  /** @type {(text: string, act: () => unknown) => HTMLElement} */
  const link = (text, act) => action(text, act, {class: 'link', 'aria-label': `${text}: ${name}`});
  return el(
    'li',
    null,
    el('span', {class: 'letter'}, one.letter),
    name_field(`Name of design ${one.letter}`, () => one.id),
    verbatim('small', null, comparison?.names[kept.tried.indexOf(one)] ?? ''),
    el('div', null, link('Open', open), link('Save the scenario', save), entrants().length > 1 && link('Remove', remove)),
  );
}

/**
 * The whole scorecards. The rows in which all candidates are equal are folded.
 * @param {SideBySide} all
 */
function side_by_side(all) {
  const equal = all.rows.filter(([, ...cells]) => cells.length > 1 && new Set(cells).size === 1),
    others = all.rows.filter(row => !equal.includes(row));
  const folded = answer_table({...all, rows: equal, notes: []}, 'What all candidates have in common');
  return [
    answer_table({...all, rows: others}, 'The candidates side by side'),
    folded && el('details', null, el('summary', null, `${counted(equal.length, 'figure is', 'figures are')} the same for all`), folded),
  ];
}

function compare_view() {
  const [cards, errors, result] = [el('ul', {class: 'candidates'}), error_box(), el('div', {class: 'compared'})];
  let drawn = '', // The candidates of `result`.
    is_sharing = false;

  /** @param {Tried} model */
  async function share(model) {
    is_sharing = true;
    const problems = await undisturbed(() => share_demands(model, entrants()), '#views');
    is_sharing = false;
    await change_tried({});
    show_errors(errors, problems);
  }
  function sharing_offer() {
    if (new Set(entrants().map(one => one.product)).size > 1) return false;
    const buttons = entrants().map(one => action(title_of(one), () => share(one)));
    return el('div', {class: 'buttons sharing'}, el('span', null, 'A recommendation needs the same load and requirements for all candidates. Copy them from:'), buttons);
  }
  /** @param {Compared} compared */
  function show({answer, page, has_same_terms}) {
    refill(
      result,
      verbatim('h2', null, answer.title),
      verbatim('p', null, tight(answer.sentences.join(' '))),
      !has_same_terms && sharing_offer(),
      board_figure(answer.board),
      film_offer(entrants(), title_of),
      ...side_by_side(answer.table),
      el('div', {class: 'remarks'}, alarms(answer.alarms)),
      el('div', {class: 'advice'}, paper_part('The decision paper', page)),
    );
  }
  async function update() {
    const candidates = entrants().map(one => ({
        name: title_of(one),
        text: one.text,
        assumed: still_assumed(one.recipe).map(value => value.words),
        ...advised_growth(one.recipe),
      })),
      wanted = JSON.stringify(candidates);
    if (kept.view !== 'compare' || kept.wanted || is_sharing || candidates.length === 0 || wanted === drawn) return;
    drawn = wanted;
    refill(cards, entrants().map(candidate_card));
    refill(result, el('p', {class: 'empty'}, 'Evaluating the candidates…'));
    show_errors(errors);
    /** @type {Answered<Compared>} */
    const {answer, errors: all} = await ask('candidates', {candidates}, 'Comparing');
    if (drawn !== wanted) return;
    if (answer) return show(answer);
    drawn = '';
    show_errors(errors, all);
    refill(result, el('div', {class: 'buttons'}, action('Compare again', update)));
  }
  when('compared', update);
  const hint = 'This view compares your named designs, the current design and the pinned one. To add a design, name it under "Design" or get advice.';
  return {
    node: el('div', null, el('h1', null, 'Your candidates'), el('p', {class: 'hint'}, hint), cards, errors, result),
    enter: () => settle().then(update),
  };
}

export {compare_view, share_load, title_of};
