'use strict';
// The tiles with which the page of one design begins: cost, downtime, quorum loss and throughput.

/** @typedef {{row: string, title: string, text: string, words: string}} ScoreLine */

/**
 * @param {{rows: ScoreLine[]} | undefined} scorecard
 * @returns {ScoreLine[]}
 */
const key_scores = scorecard =>
  ['cost', 'availability', 'quorum_loss', 'throughput'].flatMap(key => scorecard?.rows.find(one => one.row === key) ?? []);

/** @type {(title: string, figure: unknown, note: string) => HTMLElement} */
const key_tile = (title, figure, note) =>
  el('div', null, el('dt', null, title), el('dd', {class: 'value'}, figure), el('dd', {class: 'note'}, tight(note)));

/**
 * @param {ScoreLine[]} scores
 * @param {number | null} minutes The downtime of a year. Null if no one figure stands for the design.
 */
function key_figures(scores, minutes) {
  /** @param {ScoreLine} score */
  function tile_of({row, title, text, words}) {
    if (row === 'availability' && minutes !== null) return key_tile('Downtime', tight(`${rounded(minutes)} min a year`), `${text} available`);
    return key_tile(title, tight(text), words.startsWith(text) ? words.slice(text.length).replace(/^[:;,. ]+/, '') : words);
  }
  return scores.length > 0 && el('dl', {class: 'key-figures'}, scores.map(tile_of));
}
