// All the work as one file. It has only inputs: figures and papers are calculated again when it is opened.
import {candidates, is_example} from './candidates.mjs';
import {still_assumed} from './controls.mjs';
import {requirements} from './requirements.mjs';

const family = 'nines-workbench',
  format = `${family}/1`;

/**
 * @typedef {{letter: string, name?: string, scenario: string, imported?: Imported | null}} SavedDesign
 * @typedef {{format: string, requirements: Values, designs: SavedDesign[], shown?: string, pinned?: string}} SavedWork
 */

/**
 * @param {Tried} design
 * @returns {SavedDesign}
 */
function saved_design({letter, name, text, recipe}) {
  const imported = recipe.imported ? {...recipe.imported, assumed: still_assumed(recipe)} : undefined;
  return {letter, name, scenario: text, imported};
}

// Which design is shown is not worth a question.
const state_of_work = () => JSON.stringify([kept.has_own_requirements && requirements(), kept.tried.map(one => [one.id, one.name])]);

function has_unsaved_work() {
  const has_designs = candidates().length > 0 || !kept.tried.every(is_example);
  return kept.drafts.editor !== undefined || ((has_designs || kept.has_own_requirements) && kept.saved !== state_of_work());
}

async function save_work() {
  await settle();
  /** @type {SavedWork} */
  const work = {
    format,
    requirements: requirements(),
    designs: kept.tried.map(saved_design),
    shown: kept.shown ? tried_letter(kept.shown.id) : undefined,
    pinned: kept.is_pin_chosen ? tried_letter(kept.pinned) : undefined,
  };
  save_file('nines-work.json', 'application/json', JSON.stringify(work, null, 2) + '\n');
  keep({saved: state_of_work()});
}

/** @param {string} text */
const is_saved_work = text => new RegExp(`"format"\\s*:\\s*"${family}`).test(text);

/** @param {unknown[]} values */
const are_texts = values => values.every(one => typeof one === 'string');

/** @param {SavedDesign} design */
const is_whole_design = ({letter, name = '', scenario, imported}) =>
  are_texts([letter, name, scenario]) &&
  /^[A-Z]{1,4}$/.test(letter) &&
  (!imported || (are_texts([...imported.notes, imported.files ?? '']) && imported.assumed.every(one => are_texts([one.field, one.words]))));

/**
 * @param {string} text
 * @returns {SavedWork | string} The work, or what is wrong with it.
 */
function read_work(text) {
  try {
    /** @type {SavedWork} */
    const work = JSON.parse(text);
    if (work.format !== format) return `it is not of the format ${format}. Open it with the version of nines that saved it`;
    const {designs} = work,
      has_own_letters = new Set(designs.map(one => one.letter)).size === designs.length,
      has_requirements = typeof work.requirements === 'object' && are_texts(Object.values(work.requirements));
    if (has_own_letters && has_requirements && designs.length <= setup.most_tried && designs.every(is_whole_design)) return work;
  } catch {
    // It is no JSON, or a part is missing.
  }
  return 'it is damaged or incomplete';
}

/**
 * The opposite of letter_at(), counted from 1.
 * @param {string} letter
 */
const number_of_letter = letter => [...letter].reduce((sum, one) => 26 * sum + one.charCodeAt(0) - 64, 0);

/**
 * Replaces the present work only after every design of the file has been evaluated.
 * @param {string} text
 * @returns {Promise<string | undefined>} Why it was not opened.
 */
async function open_work(text) {
  const work = read_work(text);
  if (typeof work === 'string') return work;
  if (has_unsaved_work() && !confirm('This file replaces your unsaved work. Open it?')) return 'you kept your unsaved work';
  /** @type {Tried[]} */
  const tried = [];
  for (const {letter, name, scenario, imported} of work.designs) {
    /** @type {Answered<Design>} */
    const {answer, errors} = await ask_design({text: scenario, imported, changes: []}, `Opening design ${tried.length + 1} of ${work.designs.length}`);
    if (!answer) return errors ? `its design ${letter} is wrong: ${errors[0].what}` : 'that was cancelled';
    if (tried.some(one => one.id === answer.id)) return `its design ${letter} is the same as an earlier one`;
    tried.push({...tried_entry(answer), letter, name});
  }
  const [shown = tried.at(0), pinned] = [work.shown, work.pinned].map(letter => tried.find(one => one.letter === letter));
  keep({requirements: work.requirements, has_own_requirements: true, advice: null, drafts: {}});
  announce('required');
  if (shown) {
    const letters = Math.max(...tried.map(one => number_of_letter(one.letter)));
    keep({tried, letters, pinned: pinned?.id, is_pin_chosen: Boolean(pinned)});
    await open_design(shown.recipe, 'document');
  }
  if (shown || !kept.shown) keep({saved: state_of_work()});
  open_view(shown ? 'design' : 'advise');
}

addEventListener('beforeunload', event => {
  if (!setup || !has_unsaved_work()) return;
  event.preventDefault();
  // The running request was cancelled. A user who stays still needs its answer.
  for (const type of ['pointermove', 'keydown']) addEventListener(type, settle, {once: true});
});

export {is_saved_work, open_work, save_work};
