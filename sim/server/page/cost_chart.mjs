// The chart against cost on the first screen: its choice of figure, and what pointing at a design shows.
import {chart_drawing} from './chart_drawing.mjs';
import {levels} from './quorum.mjs';

/** @typedef {import('./chart_drawing.mjs').Dot} Dot */

const figures = ['Downtime', 'Quorum loss', 'Throughput']; // The board's columns after the cost.

/** @type {(board: Board, row: BoardRow) => string[][]} */
function figures_of({columns}, {cells}) {
  const [cost, down, quorum, throughput] = cells.map(cell => cell.text);
  return [
    ['Cost', `${cost} ${columns[0].unit.replace('/mo', '')}`],
    ['Downtime', `${down} min a year`],
    ['Quorum loss', /\d/.test(quorum) ? `once in ${quorum}` : quorum],
    ['Throughput', throughput + (columns[3].unit === 'per s' ? '/s' : ` ${columns[3].unit}`)],
  ];
}

/** @type {(board: Board, dot: Dot) => unknown[]} */
function card_of(board, {row, tried, trade}) {
  const marks = levels.map((key, i) =>
    el('span', null, `${capital(board.failures[i])} `, board_chip(row.marks[key])),
  );
  return [
    verbatim('b', null, tried ? `${tried.letter}: ${tried_name(tried.id)}` : reworded(row.name)),
    row.ruled_out && el('p', {class: 'bad'}, row.remark),
    trade !== '' && verbatim('p', null, tight(trade)),
    el(
      'dl',
      null,
      figures_of(board, row).flatMap(([title, text]) => [el('dt', null, title), el('dd', null, tight(text))]),
    ),
    el('p', {class: 'outcomes'}, marks),
  ];
}

/**
 * It takes the place of a chart that lacks one of its two figures.
 * @type {(survey: Survey, column: number) => HTMLElement}
 */
function rivals_list({board, rivals, ranges}, column) {
  const lack = ranges[0].length > 0 ? figures[column - 1].toLowerCase() : 'prices';
  /** @type {(rival: Rival) => HTMLElement} */
  const item = ({id, tried, words, row, open}) =>
    el(
      'li',
      {class: id === kept.shown?.id && 'shown'},
      verbatim(
        'button',
        {type: 'button', class: 'link', 'data-id': id, onclick: open},
        `${tried ? `${tried.letter}:` : 'Try'} ${words}`,
      ),
      el('span', null, row.cells[column].value === null ? '–' : tight(figures_of(board, row)[column][1])),
    );
  return el(
    'div',
    {class: 'rivals'},
    el('p', {class: 'hint'}, `This scenario has no ${lack}, so there is no chart.`),
    el('ul', null, rivals.map(item)),
  );
}

/** @type {(survey: Survey, column: number) => void} */
function save_chart(survey, column) {
  const paint = light_paint(),
    [width, height, margin] = [900, 520, 24],
    chart = chart_drawing(survey, {column, width, height, paint});
  if (!chart) return;
  fill(chart, {viewBox: `${-margin} ${-margin} ${width + 2 * margin} ${height + 2 * margin}`}, []);
  chart.prepend(
    svg('rect', {
      x: -margin,
      y: -margin,
      width: width + 2 * margin,
      height: height + 2 * margin,
      fill: paint('paper'),
    }),
  );
  save_file('designs.svg', 'image/svg+xml', svg_file_text(chart));
}

function chart_part() {
  const card = el('div', {class: 'board dot-card', hidden: true, 'aria-hidden': 'true'}),
    plot = el('div', {
      class: 'plot',
      role: 'group',
      'aria-label': 'The designs against their cost. Arrow keys go from one to the next, and Enter opens it.',
    });
  /** @type {Survey | null} */
  let survey = null;

  /** @type {(board: Board, dot: Dot) => void} */
  function show_card(board, dot) {
    refill(card, card_of(board, dot)).hidden = false;
    // It lies on the other side of the point, and may cover the picture.
    const is_left = dot.x + 18 + card.offsetWidth > plot.clientWidth,
      left = is_left ? dot.x - 18 - card.offsetWidth : dot.x + 18,
      fits = left + plot.getBoundingClientRect().left >= 0;
    card.style.left = `${fits ? left : 0}px`;
    card.style.top = `${fits ? Math.min(dot.y - 20, plot.clientHeight - card.offsetHeight) : dot.y + 16}px`;
  }
  /** @type {(event: KeyboardEvent, dot: Dot) => void} */
  function on_key(event, dot) {
    const points = [...plot.querySelectorAll('.point')],
      step = {ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1}[event.key];
    if (step) points.at((points.indexOf(event.target) + step) % points.length).focus();
    else if (event.key === 'Enter' || event.key === ' ') dot.open();
    else if (event.key === 'Escape') card.hidden = true;
    else return;
    event.preventDefault();
  }
  /** @type {(board: Board, dot: Dot) => object} */
  const attributes_of = (board, dot) => ({
    role: 'button',
    tabindex: !dot.tried || dot.id === kept.shown?.id ? 0 : -1,
    'data-id': dot.id,
    'aria-label': `${dot.tried ? `${dot.tried.letter}:` : 'Try'} ${dot.words}`,
    'aria-description': `${figures_of(board, dot.row)
      .map(pair => pair.join(' '))
      .join(', ')}. ${dot.trade}`,
    onclick: dot.open,
    onkeydown: (/** @type {KeyboardEvent} */ event) => on_key(event, dot),
    // A point that is drawn under a resting pointer must not cover the change that it has just made.
    onpointermove: () => show_card(board, dot),
    onpointerleave: () => (card.hidden = true),
  });
  function draw() {
    if (!survey || plot.clientWidth === 0) return;
    const {board} = survey,
      focused = plot.querySelector(':focus')?.dataset.id;
    /** @type {Map<string, Dot>} */
    const dots = new Map();
    const chart = chart_drawing(survey, {
      column: kept.plotted,
      width: plot.clientWidth,
      height: plot.clientHeight,
      paint: name => `var(--${name})`,
      attributes: dot => dots.set(dot.id, dot) && attributes_of(board, dot),
    });
    saver.hidden = !chart;
    refill(plot, chart ?? rivals_list(survey, kept.plotted));
    // Chromium makes every SVG element with a listener for the focus focusable, so the frame listens.
    plot.onkeyup = (/** @type {KeyboardEvent & {target: SVGElement}} */ {key, target}) => {
      const dot = dots.get(target.dataset.id ?? '');
      if (dot && /^(Tab|Arrow)/.test(key)) show_card(board, dot);
    };
    if (focused) plot.querySelector(`[data-id="${focused}"]`)?.focus({preventScroll: true});
    card.hidden = true;
    plot.setAttribute('aria-busy', String(!survey.is_complete));
    choices.forEach((button, i) => button.setAttribute('aria-pressed', String(i + 1 === kept.plotted)));
  }
  /** @param {number} plotted */
  function choose(plotted) {
    keep({plotted});
    draw();
  }
  const choices = figures.map((title, i) =>
    el('button', {type: 'button', onclick: () => choose(i + 1)}, title),
  );
  const saver = action('Save chart', () => survey && save_chart(survey, kept.plotted), {class: 'link'});
  plot.addEventListener('focusout', () => (card.hidden = true));
  new ResizeObserver(draw).observe(plot);
  when('surveyed', (/** @type {Survey} */ latest) => {
    survey = latest;
    draw();
  });
  return el(
    'div',
    {class: 'cost-chart pane'},
    el(
      'div',
      {class: 'tools'},
      el('div', {class: 'switch', role: 'group', 'aria-label': 'Figure of the chart'}, choices),
      saver,
    ),
    el('div', {class: 'holder'}, plot, card),
  );
}

export {chart_part};
