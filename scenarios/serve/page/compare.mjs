// The view "Compare": the candidates side by side, and their decision paper.
import {name_design, name_field} from './candidates.mjs';
import {still_assumed} from './controls.mjs';

/**
 * @typedef {{headings: {title: string}[], rows: string[][], notes: string[]}} SideBySide
 * @typedef {object} Compared
 * @property {{title: string, sentences: string[], alarms: string[], board: Board, table: SideBySide}} answer
 * @property {string} page
 * @property {boolean} has_same_terms
 */

// The shown design takes part even if it has no name.
const entrants = () => kept.tried.filter(one => one.name || one.id === kept.shown?.id);

/** @param {Tried} one */
const title_of = one => one.name ?? `Design ${one.letter}`;

/**
 * Gives the others the load and the requirements of one candidate: all of them, or none.
 * @param {Tried} model
 * @returns {Promise<Problem[]>}
 */
async function share_demands(model) {
  /** @type {Answered<Design>} */
  const {answer, errors = []} = await ask_design(model.recipe);
  if (!answer) return errors;
  /** @type {Map<string, ReturnType<typeof tried_entry>>} */
  const changed = new Map();
  for (const one of entrants().filter(other => other.id !== model.id)) {
    /** @type {Answered<Design>} */
    const {answer: design, errors: all} = await ask_design({...one.recipe, changes: [...one.recipe.changes, ...answer.demands]});
    if (!design) return [{what: `Nothing was changed. ${title_of(one)}: ${all?.[0].what ?? 'cancelled'}`}];
    if ([model, ...changed.values()].some(other => other.id === design.id))
      return [{what: `Nothing was changed, because ${title_of(one)} would equal another candidate. Remove it first`}];
    changed.set(one.id, tried_entry(design));
  }
  // Each keeps its letter, its name and its place.
  const ids = [...changed.values()].map(one => one.id),
    shown = changed.get(kept.shown?.id ?? '');
  keep({
    tried: kept.tried.filter(one => changed.has(one.id) || !ids.includes(one.id)).map(one => ({...one, ...changed.get(one.id)})),
    pinned: changed.get(kept.pinned ?? '')?.id ?? kept.pinned,
  });
  if (shown) await open_design(shown.recipe, 'tried');
  return [];
}

/** @param {Tried} one */
function candidate_card(one) {
  const name = title_of(one);
  async function open() {
    if (await open_design(one.recipe, 'tried')) open_view('design', 'with focus');
  }
  const save = () => save_file(`${name.toLowerCase().replace(/[^\p{L}\d]+/gu, '-')}.yaml`, 'text/yaml', one.text);
  async function remove() {
    const other = entrants().find(rival => rival.id !== one.id);
    name_design(one.id, '');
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
    const problems = await undisturbed(() => share_demands(model), '#views');
    is_sharing = false;
    await change_tried({});
    show_errors(errors, problems);
  }
  function sharing_offer() {
    if (new Set(entrants().map(one => one.product)).size > 1) return false;
    const buttons = entrants().map(one => action(title_of(one), () => share(one)));
    return el('div', {class: 'buttons sharing'}, el('span', null, 'To get a recommendation, give every candidate the load and the requirements of:'), buttons);
  }
  /** @param {Compared} compared */
  function show({answer, page, has_same_terms}) {
    refill(
      result,
      verbatim('h2', null, answer.title),
      verbatim('p', null, tight(answer.sentences.join(' '))),
      !has_same_terms && sharing_offer(),
      board_figure(answer.board),
      ...side_by_side(answer.table),
      el('div', {class: 'remarks'}, alarms(answer.alarms.map(without_options))),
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
  const hint = 'These are the designs with a name, and the one under "Design". To add one, change a design there and name it, or get advice.';
  return {
    node: el('div', null, el('h1', null, 'Your candidates'), el('p', {class: 'hint'}, hint), cards, errors, result),
    enter: () => settle().then(update),
  };
}

export {compare_view};
