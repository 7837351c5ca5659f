// The figures of the shown design: four large tiles from its board, and the rest of its scorecard.

const main_rows = ['cost', 'availability', 'quorum_loss', 'throughput']; // In the order of the board's columns.

/** @type {Record<string, [string, string]>} */
const tone_marks = {
  met: ['✓', 'Met'],
  undecided: ['?', 'Undecided'],
  poor: ['▲', 'Poor'],
  missed: ['✗', 'Not met'],
};

/** @param {Tone} tone */
const tone_mark = tone =>
  tone !== '' &&
  el('b', {class: `tone ${tone}`, role: 'img', 'aria-label': tone_marks[tone][1]}, tone_marks[tone][0]);

/** @param {string} figure */
function with_small_unit(figure) {
  const [, before, amount, unit] = figure.match(/^(\D{1,12} )?([\d.,]+) (.{1,20})$/) ?? [];
  return amount ? [before && el('span', null, before), amount + ' ', el('span', null, unit)] : tight(figure);
}

/**
 * The scorecard has the availability and all quorum losses. The tiles show the downtime and the quorum losses
 * that the design decides, as the board does, and keep the others for their notes.
 * @type {(design: Design, index: number) => Tile}
 */
function words_of_tile({tiles, overview: {board, ratings}}, index) {
  const tile = tiles[index],
    {row} = ratings[index],
    {text, value} = board.rows[0].cells[main_rows.indexOf(row)] ?? {};
  if (!is_number(value)) {
    const [figure, ...rest] = tile.figure.split('; ');
    return {...tile, figure, note: [...rest, tile.note].join(' ')};
  }
  if (row === 'cost')
    return {...tile, label: `${tile.label} per month`, note: tile.note.replace(/^a month,? ?/, '')};
  if (row === 'availability') {
    // Of several clusters, the scorecard has the availability of all together, and the board the worst one.
    if (found.clusters.length > 1)
      return {
        label: 'Downtime per year',
        figure: `${text} min`,
        note: `in the worst cluster. ${tile.label}: ${tile.figure}`,
      };
    const {band_low, band_high} = board.rows[0].metrics[board.columns[1].metric],
      range =
        is_number(band_low) && is_number(band_high)
          ? ` (range ${rounded(band_low)} to ${rounded(band_high)} min)`
          : '';
    return {label: 'Downtime per year', figure: `${text} min`, note: tile.figure + range};
  }
  if (row !== 'quorum_loss' || board.columns[2].metric !== 'quorum_loss.infrastructure') return tile;
  const note = `from infrastructure (${tile.figure} with operator errors and bugs)`;
  return {...tile, figure: value === 0 ? text : `once in ${text}`, note};
}

/** @type {(design: Design, index: number) => HTMLElement} */
function tile_at(design, index) {
  const {row, tone, words} = design.overview.ratings[index],
    {label, figure, note} = words_of_tile(design, index);
  // The note of the throughput names the load. That is its target, unless a requirement asks for more.
  const status =
      words && note.includes(words)
        ? note
        : words.replace(/ needed$/, note.includes(' needed') ? ' required' : '$&'),
    rest = status.endsWith(' required') ? note.replace(/^(\S+) needed/, 'the load is $1') : note,
    node = key_tile(label, with_small_unit(figure), status === note ? '' : rest);
  fill(
    node,
    {class: tone || null, 'data-row': row, title: reworded(sentence(design.terms[index].meaning))},
    [],
  );
  const systemic = row === 'availability' && design.overview.board.rows[0].cells[1].systemic;
  if (tone) node.firstElementChild?.append(tone_mark(tone));
  if (status) node.children[1].after(el('dd', {class: 'note target'}, tight(status)));
  if (main_rows.includes(row)) node.children[1].after(el('dd', {class: 'gauge'}));
  if (systemic)
    node.append(
      el(
        'dd',
        {class: 'note'},
        el('i', {class: 'systemic'}),
        `${rounded(systemic)} min from errors and bugs`,
      ),
    );
  node.append(el('dd', {class: 'change'}));
  return node;
}

/** @type {(list: HTMLElement, row: string, change?: {words: string, mark: string}) => void} */
function show_change(list, row, {words, mark} = {words: '', mark: ''}) {
  const node = list.querySelector(`[data-row=${row}] .change`),
    verdict = {good: 'Better', bad: 'Worse'}[mark];
  if (!node) return;
  node.className = `change ${verdict ? verdict.toLowerCase() : ''}`;
  refill(node, verdict && row !== 'cost' && el('b', null, `${verdict}: `), tight(words));
}

function tiles_part() {
  const main = el('dl', {class: 'key-figures tiles', 'aria-live': 'polite'}),
    others = el('dl', {class: 'key-figures tiles further'});
  when('shown', (/** @type {Design} */ design) => {
    const rows = design.overview.ratings.map(one => one.row);
    refill(
      main,
      main_rows.map(row => tile_at(design, rows.indexOf(row))),
    );
    refill(
      others,
      rows.flatMap((row, index) => (main_rows.includes(row) ? [] : tile_at(design, index))),
    );
  });
  when('compared', () => {
    const since = comparison?.overview.since_pinned;
    kept.shown?.overview.ratings.forEach(({row}, index) => {
      // Where the board has no difference, the scorecard's says why, such as bills that cover different parts.
      const of_board = since?.figures[main_rows.indexOf(row)],
        change = of_board?.words ? of_board : comparison?.differences.lines[index];
      show_change(main_rows.includes(row) ? main : others, row, since ? change : undefined);
    });
  });
  // A bar is as long as on the board of all designs in the chart.
  when('surveyed', (/** @type {Survey} */ {board, rivals, ranges}) => {
    const shown = rivals.find(one => one.id === kept.shown?.id),
      columns = kept.shown?.overview.board.columns;
    if (!shown || !columns) return;
    main.querySelectorAll('.gauge').forEach((/** @type {HTMLElement} */ node, /** @type {number} */ i) => {
      const cell = shown.row.cells[i],
        {target} = columns[i],
        most = Math.max(
          bar_end(board, i),
          cell.value ?? 0,
          Math.min(ranges[i][1] ?? 0, 3 * (cell.value ?? 0)),
        );
      refill(
        node,
        board_bar(cell, columns[i], Math.max(most, target !== null && target <= 8 * most ? target : 0)),
      );
    });
  });
  return {main: el('div', {class: 'board'}, main), others};
}

export {tiles_part, tone_mark};
