'use strict';
// The design that the page shows, and the designs that were tried. Views change them here, and draw them when they hear an event.
//   accepted   A design has arrived, and is about to be drawn.
//   shown      kept.shown is new.
//   required   kept.requirements are new.
//   compared   `comparison` is new.
//   surveyed   The designs of the chart are new. See survey.mjs.
//   answered   The request {origin, changes} has ended, with `errors` if it failed.
//   explained  The answer to `explain` for the shown design is known.
// A recipe says how a design is made: {library or text, changes}. If the text came from an import, `imported` has its notes and assumptions.
const session = new EventTarget(),
  announce = (type, detail) => session.dispatchEvent(new CustomEvent(type, {detail})),
  when = (type, listen) => session.addEventListener(type, event => listen(event.detail));
/** @type {Setup} */
let setup; // The server's answer to `start`.
/** @type {Comparison | null} */
let comparison = null; // Its answer to `compare`. Null if that is out of date.
let under_way = null; // {wanted, done}

/** @type {(recipe: Recipe) => string} */
const recipe_key = ({library, text, changes, imported}) => JSON.stringify([library, text, changes, imported]);

// A map that keeps only its latest entries.
function recent_answers(most = 50) {
  const all = new Map();
  function set(key, value) {
    all.set(key, value);
    if (all.size > most) all.delete(all.keys().next().value);
  }
  return {get: key => all.get(key), set};
}
const known_designs = recent_answers(100); // By their recipes. Going back needs no second simulation.

// A to Z, then AA.
const letter_at = index => (index < 26 ? '' : letter_at(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));

// Gives the report's scripts their data.
function show_design() {
  const report = JSON.parse(kept.shown.report);
  data.nouns = report.nouns;
  [found] = report.answers;
  [cluster] = found.clusters;
  document.title = `nines: ${kept.shown.title}`;
  announce('shown', kept.shown);
}

/** @param {Design} design */
const tried_entry = ({id, text, recipe, point, product, overview}) => ({id, text, recipe, point, product, parts: overview.parts});

/** @type {(id: string) => string} */
const tried_name = id => kept.tried.find(one => one.id === id)?.name ?? comparison?.names[kept.tried.findIndex(one => one.id === id)] ?? '';
/** @type {(id?: string | null) => string | undefined} */
const tried_letter = id => kept.tried.find(one => one.id === id)?.letter;

// The oldest design gives way, unless it is in use.
/** @type {(design: Design, from?: string) => void} */
function add_tried(design, from) {
  const entry = tried_entry(design);
  if (kept.tried.some(one => one.id === entry.id)) return keep({tried: kept.tried.map(one => (one.id === entry.id ? {...one, ...entry} : one))});
  const oldest = kept.tried.length >= setup.most_tried && kept.tried.find(one => !is_in_use(one));
  keep({tried: [...kept.tried.filter(one => one !== oldest), {...entry, letter: letter_at(kept.letters), from}], letters: kept.letters + 1});
}
/** @type {(design: Tried) => boolean} */
const is_in_use = ({id, name}) => Boolean(name) || id === kept.pinned || id === kept.shown?.id;

async function accept_design(shown, {origin, fields}) {
  const before = kept.shown;
  const from = tried_letter(before?.id);
  add_tried(shown, fields || origin === 'editor' ? from : undefined);
  keep({shown, previous: before?.id === shown.id ? kept.previous : (from ?? null)});
  announce('accepted', {before, shown, origin, fields});
  write_address(['start', 'address'].includes(origin) ? 'replaceState' : 'pushState');
  comparison = null;
  await fetch_comparison(show_design);
}

// The values of the answer. One that has moved along with the changed fields gets its earlier value as `was`.
function with_earlier_values(values, fields = []) {
  const earlier = name => (fields.length > 0 && !fields.includes(name) ? kept.shown.values.find(one => one.name === name) : null);
  return values.map(one => ({...one, was: earlier(one.name)?.value !== one.value && earlier(one.name)?.value}));
}

// As ask(). The answer gets its `recipe`, whose text is the imported scenario, never a pasted file with its secrets.
/** @param {Recipe} recipe */
async function ask_design({library, text, changes, imported}, words = 'Reading the design') {
  cancel_request();
  const known = known_designs.get(recipe_key({library, text, changes, imported}));
  if (known) return {answer: known};
  const result = await ask('design', {library, text, changes, is_imported: Boolean(imported)}, words),
    {answer} = result;
  if (!answer) return result;
  answer.recipe = {...(library ? {library} : {text: answer.base, imported: imported ?? answer.imported}), changes: answer.changes};
  known_designs.set(recipe_key(answer.recipe), answer);
  return result;
}

// Returns whether the page now shows that design.
async function fetch_design(wanted) {
  document.body.classList.add('solving');
  const {answer, errors, cancelled} = await ask_design(wanted);
  if (kept.wanted !== wanted) return false;
  document.body.classList.remove('solving');
  if (cancelled === 'by another request') return false; // settle() asks again.
  keep({wanted: null});
  if (answer) await accept_design({...answer, values: with_earlier_values(answer.values, wanted.fields)}, wanted);
  announce('answered', {...wanted, errors, cancelled});
  return Boolean(answer);
}

/** @param {{point: string}[]} others They follow the tried designs in the answer. */
function ask_comparison(others) {
  const [shown, pinned] = [kept.shown?.id, kept.pinned].map(id => kept.tried.findIndex(one => one.id === id));
  return ask('compare', {points: [...kept.tried, ...others].map(one => one.point), shown, pinned}, 'Comparing');
}

// Evaluates the candidates that corrections.mjs has marked. If that is cancelled, it returns false, and the next settle() goes on.
async function apply_corrections() {
  const stale = kept.tried.find(one => one.corrections);
  if (!stale?.corrections) return true;
  const {recipe, corrections, name} = stale,
    {answer, errors, cancelled} = await ask_design({...recipe, changes: [...recipe.changes, ...corrections]}, `Correcting ${name}`);
  if (cancelled) return false;
  keep({tried: kept.tried.map(one => (one.id === stale.id ? {...one, corrections: undefined} : one))});
  if (errors) announce('answered', {origin: 'comparison', errors: [{what: `${name} could not be corrected: ${errors[0].what}`}]});
  if (answer && answer.id !== stale.id) replace_tried(stale, answer);
  return apply_corrections();
}

/**
 * The new design takes over the letter and the name. If it was tried before, or the old one is shown, both stay.
 * @type {(old: Tried, design: Design) => void}
 */
function replace_tried({id, name}, design) {
  if (id !== kept.shown?.id && !tried_letter(design.id)) {
    keep({tried: kept.tried.map(one => (one.id === id ? {...one, ...tried_entry(design)} : one))});
  } else {
    add_tried(design);
    keep({tried: kept.tried.map(one => (one.id === id ? {...one, name: undefined} : one.id === design.id ? {...one, name: one.name ?? name} : one))});
  }
  if (kept.pinned === id) keep({pinned: design.id});
}

// It takes milliseconds. `draw` is called when it has ended, so that new figures and their differences are painted together.
async function fetch_comparison(draw) {
  if (kept.tried.some(one => one.corrections)) {
    draw?.();
    return (await apply_corrections()) ? fetch_comparison() : undefined;
  }
  const alike = kept.tried.filter(one => one.product === kept.shown.product);
  if (!kept.is_pin_chosen) keep({pinned: (alike.find(one => one.name) ?? alike[0]).id});
  const {answer, errors} = await ask_comparison([]);
  draw?.();
  if (errors) announce('answered', {origin: 'comparison', errors});
  if (!answer) return;
  comparison = answer;
  announce('compared');
}

// Brings the design and its comparison up to date. Returns false if a wanted design is not shown.
async function settle() {
  const {wanted} = kept;
  if (wanted) {
    if (under_way?.wanted !== wanted) under_way = {wanted, done: fetch_design(wanted)};
    const own = under_way,
      is_shown = await own.done;
    if (under_way === own) under_way = null;
    return is_shown;
  }
  if (kept.shown && !comparison) await fetch_comparison();
  return Boolean(kept.shown);
}

// `what` is a recipe, which may lack its changes. `origin` names the part of the page that shows the errors.
function open_design(what, origin) {
  keep({wanted: {changes: [], ...what, origin}});
  return settle();
}

// Changes that are not answered yet are sent again with this one. `fields` names them.
function change_design(field, value, origin = 'fields') {
  const {changes, fields = [], ...from} = kept.wanted ?? kept.shown.recipe;
  const hours = field === 'load' ? [{field: 'hours', value: 'usual'}] : []; // See ../field_change.hpp.
  keep({wanted: {...from, changes: [...changes, {field, value}, ...hours], fields: [...fields, field], origin}});
  return settle();
}

const pin_design = id => change_tried({pinned: id, is_pin_chosen: true});

function change_tried(changes) {
  keep(changes);
  comparison = null;
  return kept.wanted ? settle() : fetch_comparison();
}
