'use strict';
// The board as a table with bars. analysis/report/board has computed all its figures and words.

/**
 * @typedef {{metric: string, title: string, unit: string, target: number | null, target_words: string}} BoardColumn
 * @typedef {{text: string, value: number | null, systemic: number | null}} BoardCell
 * @typedef {{mark: 'good' | 'limited' | 'down' | null, text: string, words: string, survives: boolean}} BoardMark
 * @typedef {object} BoardRow
 * @property {string} name
 * @property {string} label
 * @property {number | null} point
 * @property {string} standing
 * @property {string} verdict
 * @property {string} remark
 * @property {boolean} ruled_out
 * @property {Record<string, {band_low?: number | null, band_high?: number | null}>} metrics
 * @property {BoardCell[]} cells
 * @property {Record<string, BoardMark>} marks
 * @property {{than: string, price: string, effect: string} | null} step
 * @typedef {object} Board
 * @property {string} headline
 * @property {string[]} sentences
 * @property {BoardColumn[]} columns
 * @property {string[]} failures
 * @property {BoardRow[]} rows
 * @property {number} left_out
 * @property {string[]} effects
 * @property {string[]} notes
 */

/**
 * The board has the product's own nouns already, and users' names stay as they are.
 * @type {(tag: string, kind: string | null, text: string) => HTMLElement}
 */
const board_text = (tag, kind, text) => Object.assign(el(tag, {class: kind}), {textContent: text});

/**
 * The value at which the bars of a column end. A distant target or a design that is ruled out must not
 * squeeze the bars of the designs that can be chosen.
 * @param {Board} board
 * @param {number} column
 */
function bar_end(board, column) {
  /** @type {(rows: BoardRow[]) => number} */
  const longest = rows => rows.reduce((most, row) => Math.max(most, row.cells[column].value ?? 0), 0);
  const all = longest(board.rows),
    usable = longest(board.rows.filter(row => !row.ruled_out)) || all,
    target = board.columns[column].target ?? 0;
  return Math.max(Math.min(all, 3 * usable), target <= 4 * usable ? target : 0);
}

/**
 * @param {BoardCell} cell
 * @param {BoardColumn} column
 * @param {number} end
 */
function board_bar({value, systemic}, {target}, end) {
  if (value === null || end <= 0) return false;
  /** @type {(figure: number) => string} */
  const share = figure => `${(100 * Math.min(1, figure / end)).toFixed(2)}%`;
  return el(
    'span',
    {class: 'track', 'aria-hidden': 'true'},
    el('i', {class: value > end ? 'length cut' : 'length', style: `width:${share(value)}`}),
    systemic !== null && el('i', {class: 'systemic', style: `width:${share(Math.min(systemic, value))}`}),
    target !== null && target <= end && el('i', {class: 'target', style: `left:${share(target)}`}),
  );
}

/** @param {BoardColumn} column */
function board_heading({metric, title, unit, target_words}) {
  const units = unit.replace(/\/mo$/, ' a month').replace('/year', ' a year').replace('per s', 'per second'),
    scope = metric === 'quorum_loss.infrastructure' ? 'infrastructure' : '';
  return el(
    'th',
    {scope: 'col'},
    board_text('span', null, title),
    [scope, units, target_words].filter(Boolean).map(words => board_text('small', null, words)),
  );
}

/** @param {BoardMark} outcome */
const board_chip = ({mark, text, words}) =>
  mark === null ? '–' : el('span', {class: `chip ${mark}`, role: 'img', 'aria-label': words, title: words}, text);

/** @param {BoardMark} outcome */
const board_mark = outcome => el('td', {class: 'outcome'}, board_chip(outcome));

/**
 * @param {Board} board
 * @param {BoardRow} row
 * @param {number[]} ends
 */
function board_design(board, row, ends) {
  const kinds = ['cost', 'downtime', 'quorum', 'throughput'],
    {step} = row;
  const name = el(
    'th',
    {scope: 'row', rowspan: step && 2},
    board_text('span', 'label', row.label),
    row.standing !== '' && [' ', board_text('span', 'standing', row.standing)],
    row.name !== row.label && row.point === null && board_text('small', null, row.name),
    row.remark !== '' && board_text('small', row.ruled_out ? 'bad' : null, row.remark),
  );
  const figures = row.cells.map((cell, i) =>
    el(
      'td',
      {class: `amount ${kinds[i] ?? 'further'}`},
      board_text('span', 'value', cell.text),
      board_bar(cell, board.columns[i], ends[i]),
    ),
  );
  const bought =
    step &&
    el(
      'td',
      {colspan: board.columns.length + board.failures.length},
      board_text('b', null, `${step.price} more`),
      board_text('span', null, ` than ${step.than}. ${step.effect}`),
    );
  return el(
    'tbody',
    {class: [row.standing && 'named', row.ruled_out && 'ruled-out'].filter(Boolean).join(' ') || null},
    el('tr', null, name, figures, ['node', 'zone', 'region'].map(key => board_mark(row.marks[key]))),
    bought && el('tr', {class: 'step'}, bought),
  );
}

/** @param {Board} board */
function board_key(board) {
  /** @type {(kind: string, symbol: string, words: string) => HTMLElement} */
  const entry = (kind, symbol, words) => el('span', null, el('span', {class: kind}, symbol), ' ', words);
  return el(
    'p',
    {class: 'board-key'},
    entry('chip good', '✓', 'recovers within a minute'),
    entry('chip limited', '▲', 'recovers slowly, by hand or partly'),
    entry('chip down', '✗', 'stays down'),
    board.rows.some(row => row.cells[1].systemic) && entry('systemic', '', 'operator errors and bugs'),
  );
}

/**
 * The table, its key and its notes, without the headline.
 * @param {Board} board
 */
function board_figure(board) {
  const ends = board.columns.map((_, column) => bar_end(board, column)),
    /** @type {(failure: string) => HTMLElement} */
    failure_heading = failure => el('th', {scope: 'col'}, capital(failure), el('small', null, 'fails')),
    others = board.left_out > 0 ? [`${counted(board.left_out, 'more design is', 'more designs are')} not shown.`] : [];
  const titles = [
    el('th', {scope: 'col'}, 'Design'),
    ...board.columns.map(board_heading),
    ...board.failures.map(failure_heading),
  ];
  return el(
    'div',
    {class: 'board'},
    el(
      'div',
      {class: 'scroll', tabindex: 0, role: 'region', 'aria-label': 'What each design gives for its price'},
      el(
        'table',
        {class: board.columns.length > 4 && 'crowded'},
        el('thead', null, el('tr', null, titles)),
        board.rows.map(row => board_design(board, row, ends)),
      ),
    ),
    board_key(board),
    board.effects.length > 0 &&
      el(
        'ul',
        {class: 'effects'},
        board.effects.map(effect => board_text('li', null, effect)),
      ),
    board.notes.length + others.length > 0 && board_text('p', 'board-notes', [...board.notes, ...others].join(' ')),
  );
}
