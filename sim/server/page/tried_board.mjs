// The designs of the chart as a board, from which one can be opened or pinned.

/** @param {Tried} one */
function pin_button({id}) {
  const word = id === kept.pinned ? 'Pinned' : 'Pin';
  return action(word, () => pin_design(id), {
    class: `link ${word.toLowerCase()}`,
    'data-key': `pin ${id}`,
    'aria-label': `${word} ${tried_name(id)}`,
  });
}

/** @type {(id: string, name: string, open: () => unknown) => HTMLElement} */
const opener = (id, name, open) =>
  verbatim('button', {type: 'button', class: 'link label', 'data-key': `open ${id}`, onclick: open}, name);

/** @param {Survey} survey */
function rivals_board({board, rivals}) {
  // The board's own steps lead from one row to the next. Here, each begins at the shown design.
  const node = board_figure({...board, rows: board.rows.map(row => ({...row, step: null}))});
  node.querySelectorAll('tbody').forEach((/** @type {HTMLElement} */ body, /** @type {number} */ i) => {
    const {id, row, tried, trade, open} = rivals[i],
      name = opener(id, tried ? tried_name(id) : reworded(row.name), open);
    body.classList.add(tried ? 'is-tried' : 'neighbour');
    body.classList.toggle('named', id === kept.shown?.id);
    body
      .querySelector('.label')
      ?.replaceWith(
        el(
          'div',
          null,
          tried && el('span', {class: 'letter'}, tried.letter),
          name,
          tried ? pin_button(tried) : el('small', null, 'not tried'),
        ),
      );
    if (!trade) return;
    const colspan = 1 + board.columns.length + board.failures.length;
    body.append(el('tr', {class: 'step'}, el('td', {colspan}, verbatim('p', null, tight(trade)))));
  });
  return node;
}

// The designs that do not compete with the shown one.
function apart_list() {
  const items = kept.tried.flatMap(({id, letter, recipe}, i) => {
    const why = comparison?.apart[i],
      name = opener(id, tried_name(id), () => open_design(recipe, 'tried'));
    return why
      ? el(
          'li',
          null,
          el('span', {class: 'letter'}, letter),
          el('span', null, name, el('small', null, ` has ${why}`)),
        )
      : [];
  });
  return (
    items.length > 0 && el('div', {class: 'apart'}, el('h3', null, 'Not in the chart'), el('ul', null, items))
  );
}

function tried_part() {
  const body = el('div');
  when('surveyed', (/** @type {Survey} */ survey) => {
    const key = body.querySelector(':focus')?.dataset.key;
    refill(body, rivals_board(survey), apart_list());
    if (key) body.querySelector(`[data-key="${key}"]`)?.focus({preventScroll: true});
  });
  const forget = () => change_tried({tried: kept.tried.filter(is_in_use)});
  return el(
    'div',
    {class: 'tried'},
    el(
      'div',
      {class: 'heading'},
      el(
        'div',
        null,
        el('h2', null, 'What each design gives for its price'),
        el('p', {class: 'hint'}, 'Each design is compared with the current one.'),
      ),
      action('Forget the others', forget, {
        title: 'Keeps the current design, the pinned one and all named designs',
      }),
    ),
    body,
  );
}

export {tried_part};
