/// <reference path="types.d.ts" />
'use strict';
// What survives a reload. It is kept for this tab, and for one build of nines with one first design.
/** @type {Kept} */
const kept = {
  view: 'design',
  wanted: null, // The recipe of a design that is not answered yet, with its `origin`.
  shown: null, // The server's answer for the design that the page shows, with its `recipe`.
  tried: [],
  letters: 0, // How many were given out.
  own: [], // {key, recipe} of the designs that the address cannot describe.
  pinned: null, // An id of `tried`.
  is_pin_chosen: false, // Until then, the first candidate or design of the shown product is pinned.
  previous: null, // The letter of the design that was shown before this one.
  plotted: 1, // The column of the board that the chart shows against the cost.
  drafts: {}, // Texts that are typed and not applied, by the name of their editor.
  fault: null, // {on, seconds, rival}; 0 seconds mean "Automatic", and `rival` is an id of `tried`.
  requirements: null, // The form of the advice, by option.
  has_own_requirements: false, // The user has filled in that form, or asked for advice.
  advice: null,
  saved: '', // What identifies the work as it was last saved.
};
let memory_key = '';

function recall(key) {
  memory_key = key;
  try {
    for (const name of Object.keys(kept)) kept[name] = JSON.parse(sessionStorage.getItem(`${key}.${name}`)) ?? kept[name];
  } catch {
    // The browser forbids storage. keep() says so.
  }
}

function keep(changes) {
  Object.assign(kept, changes);
  try {
    for (const name of Object.keys(changes)) sessionStorage.setItem(`${memory_key}.${name}`, JSON.stringify(kept[name]));
  } catch {
    document.getElementById('forgetful').hidden = false;
  }
}
