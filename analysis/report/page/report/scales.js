'use strict';
// Scales for the chart of designs, and the placement of its labels.
const chart_font = 'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Liberation Sans", sans-serif',
  chart_size = 13,
  line_height = 17;

const ruler = document.createElement('canvas').getContext('2d');
function text_width(text, weight = 400, size = chart_size) {
  ruler.font = `${weight} ${size}px ${chart_font}`;
  return ruler.measureText(text).width;
}

// Leaves out the middle of a text that is too wide: the names of designs often differ only at their ends.
function fitted(text, room, weight, size) {
  const letters = [...text];
  let keep = Math.min(letters.length, 400),
    shown = text;
  for (; keep > 1 && text_width(shown, weight, size) > room; --keep)
    shown = letters.slice(0, Math.ceil((keep - 1) * 0.6)).join('') + '…' + letters.slice(letters.length - Math.floor((keep - 1) * 0.4)).join('');
  return shown;
}

// A scale has `ticks` with a value and a text, and `share`, which maps a value to the range from 0 to 1.
function axis_scale(axis, values) {
  const used = new Set(values),
    marks = axis.positions.map((value, i) => ({value, text: axis.labels[i]})).filter(mark => used.has(mark.value));
  marks.sort((a, b) => a.value - b.value);
  const [low, high] = [marks[0]?.value ?? 0, marks.at(-1)?.value ?? 0],
    is_log = axis.has_numbers && low > 0 && high / low >= 16 && marks[marks.length >> 1].value < (low + high) / 3,
    warp = is_log ? Math.log : value => value,
    margin = axis.has_numbers ? 0.05 : 0.5 / Math.max(2.5, marks.length);
  const share = value => (high === low ? 0.5 : margin + ((1 - 2 * margin) * (warp(value) - warp(low))) / (warp(high) - warp(low)));
  return {share, ticks: marks, unit: '', is_log};
}

// The factor by which a metric is multiplied on its axis, and the unit that results.
function axis_unit(variable, most) {
  if (variable.quantity === 'duration') {
    const [size, unit] = time_unit(most);
    return [1 / size, unit];
  }
  if (variable.quantity === 'byte_rate') return [1e-6, variable.unit];
  return ['share', 'chance'].includes(variable.quantity) ? [100, '%'] : [1, variable.unit];
}

function log_ticks(low, high, count) {
  const from = Math.floor(Math.log10(low) + 1e-9),
    to = Math.ceil(Math.log10(high) - 1e-9),
    factors = Math.log10(high / low) > count * 0.6 ? [1] : [1, 3];
  return Array.from({length: to - from + 1}, (_, i) => factors.map(factor => +(factor * 10 ** (from + i)).toPrecision(1)))
    .flat()
    .filter(tick => tick >= low);
}

// Designs that differ fill at least this share of an axis. Zero and the requirements are on the axis only as far as that allows.
const least_filled = 0.52;

// At least three round numbers in the range.
function linear_ticks(from, to, count) {
  for (let wanted = count; ; ++wanted) {
    const step = ticks(to - from, wanted)[1],
      first = Math.ceil(from / step - 1e-9),
      length = Math.floor(to / step + 1e-9) - first + 1;
    if (!(length < 3)) return Array.from({length}, (_, i) => +((first + i) * step).toPrecision(12));
  }
}

// The range of an axis for designs from `low` to `high`, with as many of `wanted` as fit. All are positions along the axis, none below `floor`.
function filled_range(low, high, wanted, floor) {
  const padded = ([from, to]) => [Math.max(floor, from - 0.08 * (to - from)), to + 0.08 * (to - from)];
  let range = [low, high];
  for (const one of wanted) {
    const wider = [Math.min(range[0], one), Math.max(range[1], one)],
      [from, to] = padded(wider);
    if (high - low >= least_filled * (to - from)) range = wider;
  }
  return padded(range);
}

// Fits the designs, and is logarithmic if they span orders of magnitude. If they do not differ, it starts at 0. An availability is scaled by what it
// lacks of 100 %. `is_cut` says that a linear axis does not start at 0.
function metric_scale(variable, rows, limits, count) {
  const values = rows.map(variable.of),
    is_uptime = ['uptime', 'level'].includes(variable.quantity),
    [factor, unit] = axis_unit(variable, Math.max(0, ...values));
  const size = value => Math.max(0, is_uptime ? 1 - value : value * factor),
    sizes = values.map(size),
    most = Math.max(0, ...sizes),
    least = Math.min(...sizes.filter(one => one > 1e-12)),
    differ = new Set(values.map(variable.said)).size > 1 && most - Math.min(...sizes) > 1e-12,
    is_log = differ && most / least > 30;
  const has_zero = is_log && sizes.some(one => one <= 1e-12),
    place = one => (is_log ? Math.log(Math.max(one, has_zero ? least / 6 : 1e-12)) : one),
    [low, high] = [place(Math.min(...sizes)), place(most)],
    distance = one => Math.max(low - one, one - high),
    wanted = limits.map(limit => place(size(limit))).sort((a, b) => distance(a) - distance(b));
  const [from, to] = differ
    ? filled_range(low, high, is_log ? wanted : [...wanted, 0], has_zero ? low : is_log ? -Infinity : 0)
    : [0, 1.15 * Math.max(most, ...wanted.filter(one => most === 0 || one <= 5 * most)) || 1];
  const marks = is_log
    ? log_ticks(has_zero ? least / 2 : Math.exp(from), Math.exp(to), count).filter(tick => place(tick) <= to)
    : linear_ticks(from, to, count + 1);
  const part = value => (place(size(value)) - from) / (to - from),
    text = tick => (is_uptime ? String(+(100 - 100 * tick).toFixed(10)) : tick.toLocaleString('en-US', {maximumFractionDigits: 12}));
  return {
    share: value => (is_uptime ? 1 - part(value) : part(value)),
    ticks: [...(has_zero ? [0] : []), ...marks].map(tick => ({value: is_uptime ? 1 - tick : tick / factor, text: text(tick)})),
    unit: is_uptime ? '%' : unit,
    is_log,
    is_cut: !is_log && (is_uptime || from > 0),
  };
}

const scale_of = (variable, rows, limits, count) =>
  variable.is_axis ? axis_scale(variable, rows.map(variable.of)) : metric_scale(variable, rows, limits, count);

// Keeps the ticks that do not touch the one before. `extent` gives the pixels that a tick's text covers along its axis.
function readable_ticks(all, extent) {
  let last = -Infinity;
  return [...all]
    .sort((a, b) => extent(a)[0] - extent(b)[0])
    .filter(tick => {
      const [from, to] = extent(tick);
      if (from < last) return false;
      last = to;
      return true;
    });
}

// Finds boxes for labels inside `area`. No two of them overlap, and they cover as few `marks` as possible.
function label_placer(area, marks) {
  const taken = [];
  const is_inside = box => box.x >= area.left && box.x + box.width <= area.right && box.y >= area.top && box.y + box.height <= area.bottom;
  const touches = (a, b) => a.x < b.x + b.width + 3 && b.x < a.x + a.width + 3 && a.y < b.y + b.height && b.y < a.y + a.height;
  const covers = (box, {x, y, radius}) =>
      Math.hypot(Math.max(box.x - x, 0, x - box.x - box.width), Math.max(box.y - y, 0, y - box.y - box.height)) < radius,
    covered = box => marks.reduce((sum, mark) => sum + (covers(box, mark) ? mark.weight : 0), 0);

  // Takes the best of the boxes, each of which has a `penalty`. Null if none is free or good enough.
  function take(boxes, most = Infinity) {
    let best = null;
    for (const box of boxes) {
      if (!is_inside(box) || taken.some(other => touches(box, other))) continue;
      box.penalty += covered(box);
      if (box.penalty <= most && (!best || box.penalty < best.penalty)) best = box;
    }
    if (best) taken.push(best);
    return best;
  }

  function near({x, y, radius}, width, height, most) {
    const directions = [
      [1, -1],
      [-1, 1],
      [1, 0],
      [-1, 0],
      [0, -1],
      [0, 1],
      [1, 1],
      [-1, -1],
    ];
    const boxes = [0, 14, 30, 52].flatMap(extra =>
      directions
        .filter(([dx]) => dx !== 0 || width <= 40)
        .map(([dx, dy], i) => {
          const gap = (radius + 2 + extra) * (dx && dy ? 0.75 : 1);
          return {
            x: x + dx * gap + ((dx - 1) * width) / 2,
            y: y + dy * gap + ((dy - 1) * height) / 2,
            width,
            height,
            is_far: extra > 0,
            penalty: extra / 8 + i / 20,
          };
        }),
    );
    // A wide label may also begin or end at its point.
    for (const left of width > 40 ? [x - 5, x + 5 - width] : [])
      for (const top of [y - radius - 3 - height, y + radius + 3]) boxes.push({x: left, y: top, width, height, penalty: 0.1});
    return take(boxes, most);
  }
  return {take, near};
}
