'use strict';
// Parts that several sections use.

// A list from which the reader chooses. Options are {text, value, hint}.
function menu(label, options, value, choose) {
  const select = el(
    'select',
    {onchange: () => choose(options[select.selectedIndex].value)},
    options.map(option => el('option', {selected: option.value === value, title: option.hint}, option.text)),
  );
  return el('label', null, el('span', null, label), select);
}

// A table. Columns are {title, unit, key, show, value, right, bad}: `show` makes the text of a row, `value` what it is sorted by. Of more than twice
// `first` rows, only the first are shown until the reader asks for all.
function table(columns, rows, {label, sortable, chosen, first = Infinity} = {}) {
  const body = el('tbody');
  let ordered = rows,
    count = rows.length > 2 * first ? first : rows.length;
  const heads = columns.map(column => {
    const head = el(column.title ? 'th' : 'td', {scope: column.title ? 'col' : null, class: column.right && 'right'});
    head.append(sortable ? el('button', {type: 'button', onclick: () => sort(column, head)}, column.title) : reworded(column.title));
    if (column.unit) head.append(el('small', null, column.unit));
    return head;
  });
  const cell = (column, row) => {
    const words = String((column.show ? column.show(row) : row[column.key]) ?? '–');
    return el('td', {class: (column.right ? 'right' : words.length < 28 ? 'short' : 'long') + (column.bad?.(row) ? ' bad' : '')}, words);
  };
  const show = () =>
    body.replaceChildren(
      ...ordered.slice(0, count).map(row => el('tr', {class: chosen?.(row) && 'chosen'}, ...columns.map(column => cell(column, row)))),
    );
  function sort(column, head) {
    const down = head.getAttribute('aria-sort') === 'ascending',
      key = column.value ?? (row => row[column.key]);
    heads.forEach(other => other.removeAttribute('aria-sort'));
    head.setAttribute('aria-sort', down ? 'descending' : 'ascending');
    const order = (a, b) => (a === null) - (b === null) || (a > b ? 1 : a < b ? -1 : 0) * (down ? -1 : 1); // What is unknown comes last.
    ordered = [...rows].sort((a, b) => order(key(a) ?? null, key(b) ?? null));
    show();
  }
  function show_all() {
    count = rows.length;
    show();
    region.focus({preventScroll: true});
    more.remove();
  }
  show();
  const region = el(
      'div',
      {class: 'scroll', tabindex: 0, role: 'region', 'aria-label': label},
      el('table', null, el('thead', null, el('tr', null, ...heads)), body),
    ),
    more = count < rows.length && el('button', {type: 'button', class: 'more', onclick: show_all}, `Show all ${whole(rows.length)} rows`);
  return more ? el('div', null, region, el('p', {class: 'print'}, `The first ${count} of ${whole(rows.length)} rows.`), more) : region;
}
function behind(title, columns, rows, options) {
  return rows.length > 0 && el('details', null, el('summary', null, title), table(columns, rows, {label: title, ...options}));
}

// Rows of {name, note, from, to, value, price, tone}; rule: {at, text}, a line through all bars.
function bars(rows, {rule, wide = false} = {}) {
  const highest = Math.max(rule?.at ?? 0, ...rows.map(row => row.to ?? 0)) || 1;
  const priced = rows.some(row => row.price),
    at = position => ((100 * position) / highest).toFixed(2) + '%';
  const edge = rule && (rule.at / highest < 0.2 ? ' first' : rule.at / highest > 0.8 ? ' last' : '');
  const all = el('ul', {
    class: 'bars chart' + (wide ? ' wide' : priced ? ' priced' : ''),
    style: `--value:${Math.max(6, ...rows.map(row => row.value.length))}ch`,
  });
  if (rule || priced) {
    all.append(
      el(
        'li',
        {class: 'key'},
        el('span', {class: 'name'}),
        el('span', {class: 'value'}),
        el('span', {class: 'track'}, rule && el('span', {class: 'at' + edge, style: `left:${at(rule.at)}`}, rule.text)),
        priced && el('span', {class: 'price'}, 'a month'),
      ),
    );
  }
  for (const row of rows) {
    all.append(
      el(
        'li',
        null,
        el('span', {class: 'name'}, row.name, row.note && el('small', null, row.note)),
        el('span', {class: 'value'}, row.value),
        el(
          'span',
          {class: 'track', 'aria-hidden': 'true'},
          el('i', {class: 'bar ' + (row.tone ?? ''), style: `left:${at(row.from ?? 0)};width:${at((row.to ?? 0) - (row.from ?? 0))}`}),
          rule && el('i', {class: 'rule', style: `left:${at(rule.at)}`}),
        ),
        priced && el('span', {class: 'price'}, row.price),
      ),
    );
  }
  return all;
}

function section(id, subject, ...children) {
  return el('section', {id, 'aria-label': subject}, el('div', {class: 'subject'}, subject), el('div', null, ...children));
}

const wide_section = (id, subject, ...children) => el('section', {id, class: 'wide', 'aria-label': subject}, ...children);

// Calls `draw` whenever the element gets another width, so that text keeps its size on every screen.
function on_width(box, draw) {
  let last = 0;
  new ResizeObserver(() => {
    if (box.clientWidth === 0 || box.clientWidth === last) return;
    last = box.clientWidth;
    draw(last);
  }).observe(box);
}

function drawn(label, draw) {
  const box = el('div', {class: 'chart', role: 'img', 'aria-label': label});
  on_width(box, width => box.replaceChildren(draw(width)));
  return box;
}

// The lines and numbers of two axes. `across` and `up`: {at, ticks, text, title}.
function axes(width, height, pad, across, up) {
  return [
    ...up.ticks.map(tick =>
      svg(
        'g',
        null,
        svg('line', {class: 'grid', x1: pad.left, x2: width - pad.right, y1: up.at(tick), y2: up.at(tick)}),
        svg('text', {x: pad.left - 10, y: up.at(tick) + 5, 'text-anchor': 'end'}, up.text(tick)),
      ),
    ),
    ...across.ticks.map(tick => svg('text', {x: across.at(tick), y: height - pad.bottom + 22, 'text-anchor': 'middle'}, across.text(tick))),
    svg('text', {x: width - pad.right, y: height - 4, 'text-anchor': 'end'}, across.title),
    svg('text', {x: 0, y: 14}, up.title),
  ];
}
