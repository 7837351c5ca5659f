// Scales for the chart against cost, and places for its labels.

/**
 * @typedef {object} Scale
 * @property {(value: number) => number} at
 * @property {(value: number) => boolean} has
 * @property {number[]} ticks
 * @property {boolean} is_log
 * @typedef {{x: number, y: number, width: number, height: number}} Box
 */

/** @type {(marks: number[], is_log: boolean, from: number, to: number) => Scale} */
function scale_over(marks, is_log, from, to) {
  const [low, high] = [marks[0], marks[marks.length - 1]],
    warp = is_log ? Math.log : Number;
  return {
    at: value =>
      from +
      ((to - from) * (warp(Math.min(high, Math.max(low, value))) - warp(low))) / (warp(high) - warp(low)),
    ticks: marks,
    is_log,
    has: value => value >= low && value <= high,
  };
}

/** @type {(least: number, most: number) => number[]} */
function logarithmic_ticks(least, most) {
  const [first, last] = [Math.floor(Math.log10(least / 1.1)), Math.ceil(Math.log10(most * 1.1))],
    step = Math.ceil((last - first) / 5),
    powers = Array.from({length: Math.ceil((last - first) / step) + 1}, (_, i) => 10 ** (first + i * step));
  if (most / least > 30) return powers;
  const all = powers.flatMap(power => [power, 2 * power, 5 * power]);
  return all.slice(
    all.findLastIndex(one => one <= least / 1.1),
    all.findIndex(one => one >= most * 1.1) + 1,
  );
}

/**
 * It begins at zero. It is logarithmic on request, and if one design would squeeze all others against the axis.
 * @type {(range: number[], from: number, to: number, is_log: boolean) => Scale}
 */
function figure_scale([least = 1, most = 1], from, to, is_log) {
  if (is_log || most > 20 * least) return scale_over(logarithmic_ticks(least, most), true, from, to);
  return scale_over(ticks(1.05 * most, 4), false, from, to);
}

/**
 * It leaves some room on both sides of the designs, and need not begin at zero.
 * @type {(range: number[], from: number, to: number) => Scale}
 */
function cost_scale([least = 1, most = 1], from, to) {
  const room = Math.max(0.1 * (most - least), 0.02 * most),
    [, step] = ticks(most - least + 2 * room, Math.max(3, Math.floor((to - from) / 70))),
    first = Math.max(0, Math.floor((least - room) / step)),
    count = Math.ceil((most + room) / step) - first + 1;
  return scale_over(
    Array.from({length: count}, (_, i) => (first + i) * step),
    false,
    from,
    to,
  );
}

/** @type {(a: Box, b: Box) => boolean} */
const overlap = (a, b) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/**
 * The nearest free box next to a point, or undefined if there is none.
 * @param {{x: number, y: number}} point
 * @param {{width: number, height: number}} size
 * @param {Box} area
 * @param {Box[]} taken
 */
function free_box({x, y}, {width, height}, area, taken) {
  const directions = [
    [1, 0],
    [0, -1],
    [0, 1],
    [-1, 0],
    [1, -1],
    [1, 1],
    [-1, -1],
    [-1, 1],
  ];
  const boxes = [11, 22, 38, 56].flatMap(distance =>
    directions.map(([right, down]) => {
      const gap = right && down ? 0.8 * distance : distance;
      return {
        x: x + right * gap - ((1 - right) * width) / 2,
        y: y + down * gap - ((1 - down) * height) / 2,
        width,
        height,
        distance,
      };
    }),
  );
  /** @type {(box: Box) => boolean} */
  const is_inside = box =>
    box.x >= area.x &&
    box.y >= area.y &&
    box.x + width <= area.x + area.width &&
    box.y + height <= area.y + area.height;
  return boxes.find(box => is_inside(box) && !taken.some(other => overlap(box, other)));
}

export {cost_scale, figure_scale, free_box};
