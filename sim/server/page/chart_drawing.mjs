// The chart of one figure against the cost, as SVG. It needs no style sheet, so it can be saved as it is.
import {cost_scale, figure_scale, free_box} from './chart_layout.mjs';

/**
 * @typedef {import('./chart_layout.mjs').Box} Box
 * @typedef {import('./chart_layout.mjs').Scale} Scale
 * @typedef {Rival & {x: number, y: number}} Dot
 * @typedef {object} Look
 * @property {number} column Of the board.
 * @property {number} width
 * @property {number} height
 * @property {(name: string) => string} paint
 * @property {(dot: Dot) => object} [attributes] They make a point interactive.
 */

const font = 'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Liberation Sans", sans-serif',
  font_size = 12,
  line_height = 16,
  quorum_column = 2,
  ruler = document.createElement('canvas').getContext('2d');

/** @type {(text: string, weight?: number) => number} */
function text_width(text, weight = 400) {
  if (!ruler) return 0.6 * font_size * text.length;
  ruler.font = `${weight} ${font_size}px ${font}`;
  return ruler.measureText(text).width;
}

/** @type {(x: number, y: number, text: string, attributes: object) => SVGElement} */
const text_at = (x, y, text, attributes) =>
  Object.assign(svg('text', {x, y: y + 4, ...attributes}), {textContent: text});

/**
 * The board's values count commands, also where it shows MB/s.
 * @type {(board: Board, column: number) => number}
 */
const factor_of = ({columns}, column) => (columns[column].unit === 'MB/s' ? load_scale() : 1);

/** @type {(column: number, value: number) => string} */
function tick_text(column, value) {
  if (column !== quorum_column) return rate(value);
  return value > 1 ? `${whole(value)} a year` : counted(+(1 / value).toPrecision(2), 'year', 'years');
}

/** @type {(board: Board, column: number, up: Scale) => string} */
function axis_title({columns}, column, {is_log}) {
  const {title, unit} = columns[column];
  if (column === quorum_column) return 'Quorum loss from infrastructure, once in';
  const units = column === 1 ? 'in min a year' : unit === 'MB/s' ? 'in MB/s' : 'a second';
  return `${title} ${units}${is_log ? ', logarithmic' : ''}`;
}

/**
 * A circle survives the loss of a zone, and a diamond does not. A design that was not tried is hollow.
 * @type {(x: number, y: number, survives: boolean, is_tried: boolean, paint: Look['paint']) => SVGElement}
 */
function symbol(x, y, survives, is_tried, paint) {
  const colour = paint(survives ? 'works' : 'lost'),
    look = {
      class: 'symbol',
      fill: is_tried ? colour : paint('paper'),
      stroke: colour,
      'stroke-width': 1.5,
      'stroke-opacity': is_tried ? 1 : 0.7,
    };
  return survives
    ? svg('circle', {cx: x, cy: y, r: 5, ...look})
    : svg('path', {d: `M${x} ${y - 6}l6 6l-6 6l-6 -6z`, ...look});
}

/** @type {(from: Dot, to: Dot, is_latest: boolean, paint: Look['paint']) => SVGElement | false} */
function arrow(from, to, is_latest, paint) {
  const [dx, dy] = [to.x - from.x, to.y - from.y],
    length = Math.hypot(dx, dy),
    [start, end] = [7, length - (to.id === kept.shown?.id ? 11 : 7)];
  if (end - start < 6) return false;
  const transform = `translate(${from.x} ${from.y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`;
  return svg('path', {
    class: is_latest ? 'arrow latest' : 'arrow',
    d: `M${start} 0H${end}m-6 -4l6 4l-6 4`,
    transform,
    fill: 'none',
    stroke: paint(is_latest ? 'ink' : 'other'),
    'stroke-width': is_latest ? 1.75 : 1,
    'stroke-linecap': 'round',
    'stroke-linejoin': 'round',
  });
}

/**
 * Each change leads from one tried design to another. The last pair is the latest step.
 * @param {Dot[]} dots
 * @returns {{from: Dot, to: Dot, is_latest: boolean}[]}
 */
function steps_between(dots) {
  /** @type {(letter?: string | null) => Dot | undefined} */
  const lettered = letter => dots.find(one => letter && one.tried?.letter === letter);
  const shown = dots.find(one => one.id === kept.shown?.id),
    previous = lettered(kept.previous);
  const earlier = dots.flatMap(to => {
    const from = lettered(to.tried?.from),
      is_latest_pair = [from, to].every(one => one === shown || one === previous);
    return from && !is_latest_pair ? {from, to, is_latest: false} : [];
  });
  return shown && previous ? [...earlier, {from: previous, to: shown, is_latest: true}] : earlier;
}

/**
 * The shown design gets its place first, then the pinned one, the neighbours, and the newest others.
 * @type {(dots: Dot[], area: Box, taken: Box[], line: Box[], paint: Look['paint']) => Map<Dot, SVGElement[]>}
 */
function labels_of(dots, area, taken, line, paint) {
  /** @type {(dot: Dot) => number} */
  const rank = ({id, tried}) =>
    id === kept.shown?.id ? 3e3 : id === kept.pinned ? 2e3 : tried ? kept.tried.indexOf(tried) : 1e3;
  const labels = new Map(),
    most_worded = 10;
  [...dots]
    .sort((a, b) => rank(b) - rank(a))
    .forEach((dot, order) => {
      const weight = dot.id === kept.shown?.id ? 650 : 400,
        letter = dot.tried?.letter ?? '',
        whole_text = [letter && `${letter}:`, shortened(dot.words, 24), dot.row.ruled_out && '✗']
          .filter(Boolean)
          .join(' ');
      for (const text of [order < most_worded && whole_text, letter]) {
        const size = {width: text ? text_width(text, weight) + 4 : 0, height: line_height},
          box = text && (free_box(dot, size, area, [...taken, ...line]) ?? free_box(dot, size, area, taken));
        if (!text || !box) continue;
        taken.push(box);
        const [x, y] = [
            Math.min(box.x + box.width, Math.max(box.x, dot.x)),
            Math.min(box.y + box.height, Math.max(box.y, dot.y)),
          ],
          halo = {
            stroke: paint('paper'),
            'stroke-width': 3,
            'paint-order': 'stroke',
            'stroke-linejoin': 'round',
          };
        labels.set(dot, [
          box.distance > 11 &&
            svg('path', {
              d: `M${dot.x} ${dot.y}L${x} ${y}`,
              stroke: paint('other'),
              'stroke-width': 0.75,
              'pointer-events': 'none',
            }),
          text_at(box.x + 2, box.y + box.height / 2, text, {
            class: 'label',
            fill: paint(letter ? 'ink' : 'soft'),
            'font-weight': weight,
            ...halo,
          }),
        ]);
        break;
      }
    });
  return labels;
}

/** @type {(dots: Dot[], width: number, y: number, paint: Look['paint']) => SVGElement[]} */
function legend(dots, width, y, paint) {
  const zone = reworded('zone');
  /** @type {[string, boolean, boolean][]} */
  const entries = [
    [`survives a ${zone}`, true, true],
    ['does not', false, true],
    ['not tried yet', true, false],
  ];
  let x = 0;
  const symbols = entries.flatMap(([words, survives, is_tried]) => {
    const at = x;
    x += text_width(words) + (width < 500 ? 26 : 34);
    return [symbol(at + 7, y, survives, is_tried, paint), text_at(at + 17, y, words, {fill: paint('soft')})];
  });
  const has_room = x + text_width('✗ ruled out') <= width;
  return has_room && dots.some(one => one.row.ruled_out)
    ? [...symbols, text_at(x, y, '✗ ruled out', {fill: paint('soft')})]
    : symbols;
}

/** @type {(board: Board, look: Look, area: Box, across: Scale, up: Scale) => SVGElement[]} */
function axes_of(board, {column, paint}, area, across, up) {
  const [right, bottom] = [area.x + area.width, area.y + area.height],
    soft = {fill: paint('soft')},
    currency = board.columns[0].unit.replace('/mo', ' a month');
  return [
    text_at(0, 8, axis_title(board, column, up), soft),
    ...up.ticks.flatMap(tick => [
      svg('path', {
        d: `M${area.x} ${up.at(tick)}H${right}`,
        stroke: paint(tick === up.ticks[0] ? 'other' : 'line'),
      }),
      text_at(area.x - 6, up.at(tick), tick_text(column, tick), {...soft, 'text-anchor': 'end'}),
    ]),
    ...across.ticks.map(tick =>
      text_at(across.at(tick), bottom + 14, rate(tick), {...soft, 'text-anchor': 'middle'}),
    ),
    text_at(right, bottom + 31, `Cost in ${currency}${across.ticks[0] > 0 ? ' (axis not from 0)' : ''}`, {
      ...soft,
      'text-anchor': 'end',
    }),
  ];
}

/**
 * The targets that lie on the axes, as dashed lines with their words. The tiles name the others.
 * @type {(look: Look, area: Box, across: Scale, up: Scale, taken: Box[]) => SVGElement[]}
 */
function targets_of({column, paint}, area, across, up, taken) {
  const board = kept.shown?.overview.board;
  if (!board) return [];
  return [0, column].flatMap(index => {
    const words = board.columns[index].target_words,
      target = (board.columns[index].target ?? 0) * factor_of(board, index);
    if (target === 0 || !(index === 0 ? across : up).has(target)) return [];
    const [x, y] = index === 0 ? [across.at(target), area.y + 8] : [area.x + area.width, up.at(target)],
      box = free_box(
        {x, y},
        {width: text_width(words), height: line_height},
        area,
        index === 0 ? taken : [...taken, {...area, y, height: 1}],
      ),
      d = index === 0 ? `M${x} ${area.y}v${area.height}` : `M${area.x} ${y}h${area.width}`;
    if (box) taken.push(box);
    const line = svg('path', {class: 'target', d, stroke: paint('ink'), 'stroke-dasharray': '4 4'});
    return box ? [line, text_at(box.x, box.y + box.height / 2, words, {fill: paint('ink')})] : [line];
  });
}

/**
 * Null if no design has both a price and this figure.
 * @type {(survey: Survey, look: Look) => SVGElement | null}
 */
function chart_drawing({board, rivals, ranges}, look) {
  const {column, width, height, paint} = look,
    known = rivals.filter(({row}) => row.cells[0].value !== null && row.cells[column].value !== null);
  if (known.length === 0) return null;
  // A target joins the range if the designs then still fill a good part of the axis.
  const target = kept.shown?.overview.board.columns[column].target ?? 0,
    [least, most] = ranges[column],
    range =
      target > 0 && target < 1.4 * most && target > least / 10
        ? [Math.min(least, target), Math.max(most, target)]
        : ranges[column];
  const [top, bottom] = [28, height - 60],
    up = figure_scale(
      range.map(one => one * factor_of(board, column)),
      bottom,
      top,
      column === quorum_column,
    ),
    left = 8 + Math.max(...up.ticks.map(tick => text_width(tick_text(column, tick)))),
    area = {x: left, y: top, width: width - left - 20, height: bottom - top},
    across = cost_scale(ranges[0], left, left + area.width);
  const dots = known.map(one => ({
      ...one,
      x: across.at(one.row.cells[0].value ?? 0),
      y: up.at((one.row.cells[column].value ?? 0) * factor_of(board, column)),
    })),
    steps = steps_between(dots),
    taken = dots.map(({x, y}) => ({x: x - 7, y: y - 7, width: 14, height: 14}));
  // Labels avoid the arrows if they can.
  const on_arrows = steps.slice(-8).flatMap(({from, to}) =>
    Array.from({length: 24}, (_, i) => ({
      x: from.x + ((to.x - from.x) * i) / 24,
      y: from.y + ((to.y - from.y) * i) / 24 - 1,
      width: 2,
      height: 2,
    })),
  );
  const labels = labels_of(
    dots,
    {x: left + 2, y: top - 10, width: width - left - 2, height: area.height + 10},
    taken,
    on_arrows,
    paint,
  );
  /** @type {(dot: Dot) => SVGElement} */
  const point = dot =>
    svg(
      'g',
      {class: dot.tried ? 'point' : 'point neighbour', ...look.attributes?.(dot)},
      labels.get(dot) ?? [],
      svg('circle', {
        class: 'ring',
        cx: dot.x,
        cy: dot.y,
        r: 9,
        fill: 'transparent',
        stroke: dot.id === kept.shown?.id ? paint('ink') : 'none',
        'stroke-width': 1.5,
      }),
      symbol(dot.x, dot.y, dot.row.marks.zone.survives, Boolean(dot.tried), paint),
    );
  return svg(
    'svg',
    {width, height, viewBox: `0 0 ${width} ${height}`, 'font-family': font, 'font-size': font_size},
    svg(
      'g',
      {'aria-hidden': 'true'},
      axes_of(board, look, area, across, up),
      targets_of(look, area, across, up, taken),
      legend(dots, width, height - 9, paint),
    ),
    steps.map(({from, to, is_latest}) => arrow(from, to, is_latest, paint)),
    dots.map(point),
  );
}

export {chart_drawing};
