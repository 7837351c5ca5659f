'use strict';
// The two time lines with the clients' commands: the part in view with the names of instants, and the whole film below it.
const INSET = 8; // Half the width of a slider's thumb.

// "12.50 s"; in longer films "3:20.50", "1:03:20" or "2 d 1:03:20".
function clock_text(time, digits = 0) {
  const unit = 10 ** digits,
    all = Math.floor((time / SECOND) * unit + 1e-6) / unit;
  if (data.length < 120 * SECOND) return all.toFixed(digits) + ' s';
  const days = Math.floor(all / 86400),
    hours = Math.floor(all / 3600) % 24,
    minutes = Math.floor(all / 60) % 60,
    two = (n, more = 0) => n.toFixed(more).padStart(more ? more + 3 : 2, '0');
  if (days && digits === 0 && all % 86400 === 0) return `${days} d`;
  return (days ? `${days} d ` : '') + (days || hours ? `${hours}:${two(minutes)}` : minutes) + ':' + two(all % 60, digits);
}

// The shortest round duration of at least this many microseconds.
const round_steps = [
  ...[1e2, 1e3, 1e4, 1e5, 1e6].flatMap(one => [one, 2 * one, 5 * one]),
  ...[10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21600, 86400, 2 * 86400, 7 * 86400, 30 * 86400].map(one => one * SECOND),
];
const round_step = least => round_steps.find(one => one >= least) ?? least;

// A time line from `from` to `until` on a canvas of this width.
function scale_of(from, until, width) {
  const per_pixel = (until - from) / Math.max(1, width - 2 * INSET);
  return {from, until, width, per_pixel, x: time => INSET + (time - from) / per_pixel};
}

// Commands a second, answered and unanswered. Rows of the log are merged until each bar is at least `least` pixels wide.
function draw_commands(pen, scale, base, height, least) {
  const {at, answered, unanswered} = data.clients,
    step = round_step(least * scale.per_pixel),
    bars = [];
  for (let i = Math.max(0, after(at, Math.floor(scale.from / step) * step) - 1); i < at.length && at[i] < Math.ceil(scale.until / step) * step; ++i) {
    if (!bars.length || Math.floor(at[i] / step) !== Math.floor(bars.at(-1).from / step)) bars.push({from: at[i], good: 0, bad: 0});
    const bar = bars.at(-1);
    bar.until = at[i + 1] ?? data.length;
    bar.good += answered[i];
    bar.bad += unanswered[i];
  }
  // A sliver of time with one command in it must not set the scale.
  const rate = (bar, count) => count / Math.max(bar.until - bar.from, step / 2),
    most = bars.reduce((top, bar) => Math.max(top, rate(bar, bar.good + bar.bad)), 1e-18);
  for (const bar of bars) {
    const left = scale.x(Math.max(scale.from, bar.from)),
      room = scale.x(Math.min(scale.until, bar.until)) - left,
      wide = room > 5 ? room - 1.5 : room,
      good = (height * rate(bar, bar.good)) / most,
      bad = (height * rate(bar, bar.bad)) / most;
    if (room <= 0) continue;
    pen.fillStyle = state.colours.works;
    pen.fillRect(left, base - good, wide, good);
    pen.fillStyle = state.colours.lost;
    pen.fillRect(left, base - good - bad, wide, bad);
  }
}

// Round instants as labels, as many as fit.
function time_labels(scale) {
  const digits_of = step => Math.max(0, Math.ceil(-Math.log10(step / SECOND) - 1e-9)),
    room = step => (0.62 * clock_text(scale.until, digits_of(step)).length + 2.2) * state.size,
    step = round_steps.find(one => one >= room(one) * scale.per_pixel) ?? scale.until - scale.from,
    labels = [];
  for (let time = Math.ceil(scale.from / step) * step; time <= scale.until; time += step)
    labels.push({time, words: clock_text(time, digits_of(step)), colour: state.colours.soft});
  return labels;
}
// Writes labels in one row, each below a tick. A label is left out if an earlier one of the list has taken its room.
function draw_labels(pen, scale, labels, top) {
  const taken = [];
  pen.font = `400 ${state.size}px ${state.font}`;
  for (const {time, words, colour} of labels) {
    const x = scale.x(time),
      wide = pen.measureText(words).width,
      left = Math.max(0, Math.min(scale.width - wide, x - wide / 2));
    if (taken.some(([from, to]) => left < to + 10 && from < left + wide + 10)) continue;
    taken.push([left, left + wide]);
    pen.fillStyle = colour;
    pen.fillRect(x - 0.5, top, 1, 4);
    text(pen, words, left, top + 4 + state.size, colour);
  }
}

function draw_strip() {
  const {pen, width} = prepare(by_id('strip')),
    scale = scale_of(view.from, view.until, width);
  draw_commands(pen, scale, 54, 38, 6);
  for (const time of data.events.at.filter(in_view)) dot(pen, scale.x(time), 8, state.colours.soft, 2.5, true);
  draw_labels(pen, scale, time_labels(scale), 54);
}

// The whole film. A frame marks the part in view, and the instants outside of it keep their names here.
function draw_overview() {
  const {pen, width} = prepare(by_id('overview')),
    c = state.colours,
    scale = scale_of(0, data.length, width),
    [top, base] = [14, 34],
    left = Math.min(scale.x(view.from), scale.x(view.until) - 3),
    right = Math.max(scale.x(view.until), left + 3);
  pen.fillStyle = c.line;
  pen.beginPath();
  pen.moveTo(INSET, 0);
  pen.lineTo(width - INSET, 0);
  pen.lineTo(right, top);
  pen.lineTo(left, top);
  pen.fill();
  pen.globalAlpha = 0.55;
  draw_commands(pen, scale, base, base - top - 3, 2);
  pen.globalAlpha = 1;
  pen.strokeStyle = c.ink;
  pen.lineWidth = 1.5;
  pen.strokeRect(left, top, right - left, base - top);
  const marks = data.events.at.flatMap((time, i) => (data.events.mark[i] && !in_view(time) ? [{time, words: data.events.mark[i], colour: c.ink}] : []));
  draw_labels(pen, scale, [...marks, ...time_labels(scale)], base);
}

// Names of instants. Where names would overlap, the earlier one goes a row higher, so that its line to the axis crosses no other name. A name without
// room in five rows is left to the list below.
function make_marks() {
  const box = by_id('marks'),
    width = box.clientWidth,
    height = 28,
    rows = [[], [], [], [], []],
    lines = [];
  const marks = data.events.at.flatMap((time, i) =>
    data.events.mark[i] && in_view(time)
      ? [{time, x: (width * (time - view.from)) / view_length(), button: el('button', {type: 'button', onclick: () => go(time)}, data.events.mark[i])}]
      : [],
  );
  box.replaceChildren(...marks.map(mark => mark.button));
  let limit = width;
  for (const mark of [...marks].reverse()) {
    mark.wide = mark.button.offsetWidth;
    // Near the end, a name is left of its line. So is a name that would cover such a line.
    mark.before = mark.x + mark.wide > (mark.x >= mark.wide ? limit : width);
    if (mark.before) limit = mark.x;
    mark.from = mark.before ? mark.x - mark.wide + 2 : mark.x;
  }
  marks.sort((a, b) => a.before - b.before || (a.before ? a.x - b.x : b.x - a.x));
  const free = (mark, row) =>
    rows[row].every(other => mark.from >= other.from + other.wide + 4 || mark.from + mark.wide + 4 <= other.from) &&
    lines.every(line => line.row <= row || line.x < mark.from - 2 || line.x > mark.from + mark.wide + 2);
  const crosses = (mark, row) => rows[row].some(other => mark.x > other.from + 3 && mark.x < other.from + other.wide - 3);
  for (const mark of marks) {
    let row = 0;
    while (row < rows.length && !free(mark, row) && !crosses(mark, row)) ++row;
    if (row === rows.length || !free(mark, row) || mark.from < 0) {
      mark.button.remove();
      continue;
    }
    rows[row].push(mark);
    lines.push({x: mark.x, row});
    mark.button.classList.toggle('before', mark.before);
    mark.button.style.left = mark.from + 'px';
    mark.button.style.bottom = row * height + 'px';
    mark.button.style.setProperty('--drop', row * height + 'px');
  }
  // The box never shrinks, so that the time line stays under the pointer while the view changes.
  box.style.height = Math.max(box.offsetHeight, height * rows.filter(row => row.length).length) + 'px';
}
