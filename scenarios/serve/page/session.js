'use strict';
// The design that the page shows, and the designs that were tried. Views change them here, and draw them when they hear an event.
//   shown      kept.shown is new.
//   compared   `comparison` is new.
//   answered   The request {origin, changes} has ended, with `errors` if it failed.
const session = new EventTarget(),
  announce = (type, detail) => session.dispatchEvent(new CustomEvent(type, {detail})),
  when = (type, listen) => session.addEventListener(type, event => listen(event.detail));
let setup = null, // The server's answer to `start`.
  comparison = null, // Its answer to `compare`. Null if that is out of date.
  under_way = null; // {wanted, done}

// Gives the report's scripts their data.
function show_design() {
  const report = JSON.parse(kept.shown.report);
  data.nouns = report.nouns;
  [found] = report.answers;
  [cluster] = found.clusters;
  document.title = `nines: ${kept.shown.title}`;
  announce('shown');
}

async function accept_design(shown) {
  const {id, text, point} = shown,
    tried = kept.tried.some(one => one.id === id) ? kept.tried.map(one => (one.id === id ? {id, text, point} : one)) : [...kept.tried, {id, text, point}];
  if (tried.length > setup.most_tried) tried.splice(tried.findIndex(one => one.id !== kept.pinned), 1);
  keep({shown, tried, pinned: kept.pinned ?? id});
  comparison = null;
  await fetch_comparison(show_design);
}

// The values of the answer. One that has moved along with the changed fields gets its earlier value as `was`.
function with_earlier_values(values, changes) {
  const earlier = name => (changes.length > 0 && changes.every(one => one.field !== name) ? kept.shown.values.find(one => one.name === name) : null);
  return values.map(one => ({...one, was: earlier(one.name)?.value !== one.value && earlier(one.name)?.value}));
}

// Returns whether the page now shows that design.
async function fetch_design(wanted) {
  document.body.classList.add('solving');
  const {answer, errors, cancelled} = await ask('design', wanted, 'Reading the design');
  if (kept.wanted !== wanted) return false;
  document.body.classList.remove('solving');
  if (cancelled === 'by another request') return false; // settle() asks again.
  keep({wanted: null});
  if (answer) await accept_design({...answer, values: with_earlier_values(answer.values, wanted.changes), request: wanted.origin === 'fields' ? wanted : null});
  announce('answered', {...wanted, errors, cancelled});
  return Boolean(answer);
}

// It takes milliseconds. `draw` is called when it has ended, so that new figures and their differences are painted together.
async function fetch_comparison(draw) {
  const at = id => kept.tried.findIndex(one => one.id === id),
    points = kept.tried.map(one => one.point);
  const {answer, errors} = await ask('compare', {points, shown: at(kept.shown.id), pinned: at(kept.pinned)}, 'Comparing');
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

// `what` is {text} or {library}. `origin` names the part of the page that shows the errors.
function open_design(what, origin) {
  keep({wanted: {...what, changes: [], origin}});
  return settle();
}

// Changes that are not answered yet are sent again with this one. A second change of the same field replaces the first, so that going back also
// restores the values that moved with it.
function change_design(field, value) {
  const {text, request} = kept.shown,
    {changes, ...from} = kept.wanted ?? (request?.changes.at(-1).field === field ? request : {text, changes: []}),
    earlier = changes.at(-1)?.field === field ? changes.slice(0, -1) : changes;
  keep({wanted: {...from, changes: [...earlier, {field, value}], origin: 'fields'}});
  return settle();
}

function change_tried(changes) {
  keep(changes);
  comparison = null;
  return kept.wanted ? settle() : fetch_comparison();
}
