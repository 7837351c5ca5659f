// The two time lines with the clients' requests: the part in view, with a lane for each design, and the whole film below it.
import {SECOND, after, clock_text, film_length, is_pair, reels} from './log.mjs';
import {instants} from './marks.mjs';
import {by_id, look, prepare, text} from './pen.mjs';
import {INSET, in_view, view} from './zoom.mjs';

/** @typedef {ReturnType<typeof scale_of>} Scale */
/** @typedef {{time: number, words: string, colour: string}} Label */

const round_steps = [
  ...[1e2, 1e3, 1e4, 1e5, 1e6].flatMap(one => [one, 2 * one, 5 * one]),
  ...[10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21600, 86400, 2 * 86400, 7 * 86400, 30 * 86400].map(one => one * SECOND),
];

/**
 * @param {number} from
 * @param {number} until
 * @param {number} width
 */
function scale_of(from, until, width) {
  const per_pixel = (until - from) / Math.max(1, width - 2 * INSET);
  /** @param {number} time */
  const x = time => INSET + (Math.max(from, Math.min(until, time)) - from) / per_pixel;
  return {from, until, width, per_pixel, x};
}

/**
 * Rows of the log are merged into bars of a round duration.
 * @param {Log} log
 * @param {Scale} scale
 * @param {number} least The width of a bar, in pixels.
 */
function bars_of({clients: {at, answered, unanswered}}, scale, least) {
  const step = round_steps.find(one => one >= least * scale.per_pixel) ?? least * scale.per_pixel,
    first = Math.max(0, after(at, Math.floor(scale.from / step) * step) - 1),
    bars = [];
  for (let i = first; i < at.length && at[i] < Math.ceil(scale.until / step) * step; ++i) {
    if (i === first || Math.floor(at[i] / step) !== Math.floor(at[i - 1] / step)) bars.push({from: at[i], until: 0, good: 0, bad: 0});
    const bar = bars[bars.length - 1];
    bar.until = at[i + 1] ?? film_length;
    bar.good += answered[i];
    bar.bad += unanswered[i];
  }
  // A sliver of time with one request in it must not set the scale.
  return bars.map(({from, until, good, bad}) => {
    const length = Math.max(until - from, step / 2);
    return {from, until, good: good / length, bad: bad / length};
  });
}

/**
 * Requests a second, answered and unanswered, in front of the periods in which a partition takes no writes.
 * @type {(pen: Pen, reel: Reel, scale: Scale, lane: {top: number, height: number, least: number}) => void}
 */
function draw_lane(pen, reel, scale, {top, height, least}) {
  const c = look.colours,
    bars = bars_of(reel.log, scale, least),
    rates = bars.map(bar => bar.good + bar.bad).sort((a, b) => a - b),
    // The burst after an outage must not flatten all other bars, so it is cut off.
    most = Math.max(1e-18, Math.min(rates[rates.length - 1], 1.6 * (rates[Math.floor(rates.length * 0.75)] || Infinity))),
    base = top + height,
    room = height - 5;
  pen.fillStyle = c.lost_soft;
  for (const span of reel.spans)
    if (span.until > scale.from && span.at < scale.until)
      pen.fillRect(scale.x(span.at), top, Math.max(2, scale.x(span.until) - scale.x(span.at)), height);
  for (const bar of bars) {
    const left = scale.x(bar.from),
      whole = scale.x(bar.until) - left,
      wide = whole > 5 ? whole - 1.5 : whole,
      per_rate = room / Math.max(most, bar.good + bar.bad);
    pen.fillStyle = c.works;
    pen.fillRect(left, base - bar.good * per_rate, wide, bar.good * per_rate);
    pen.fillStyle = c.lost;
    pen.fillRect(left, base - (bar.good + bar.bad) * per_rate, wide, bar.bad * per_rate);
  }
  pen.fillStyle = c.line;
  pen.fillRect(INSET, base, scale.width - 2 * INSET, 1);
}

/** @type {(scale: Scale) => Label[]} Round instants, as many as fit. */
function time_labels(scale) {
  const digits_of = (/** @type {number} */ step) => Math.max(0, Math.ceil(-Math.log10(step / SECOND) - 1e-9)),
    room = (/** @type {number} */ step) => (0.62 * clock_text(scale.until, digits_of(step)).length + 2.2) * look.size,
    step = round_steps.find(one => one >= room(one) * scale.per_pixel) ?? scale.until - scale.from,
    labels = [];
  for (let time = Math.ceil(scale.from / step) * step; time <= scale.until; time += step)
    labels.push({time, words: clock_text(time, digits_of(step)), colour: look.colours.soft});
  return labels;
}

/**
 * Writes labels in one row, each below a tick. A label is left out if an earlier one of the list has taken its room.
 * @type {(pen: Pen, scale: Scale, labels: Label[], top: number) => void}
 */
function draw_labels(pen, scale, labels, top) {
  /** @type {Point[]} */
  const taken = [];
  pen.font = `400 ${look.size}px ${look.font}`;
  for (const {time, words, colour} of labels) {
    const x = scale.x(time),
      wide = pen.measureText(words).width,
      left = Math.max(0, Math.min(scale.width - wide, x - wide / 2));
    if (wide > scale.width || taken.some(([from, to]) => left < to + 10 && from < left + wide + 10)) continue;
    taken.push([left, left + wide]);
    pen.fillStyle = colour;
    pen.fillRect(x - 0.5, top, 1, 4);
    text(pen, [words], [left, top + 4 + look.size], colour);
  }
}

// The lanes are as high as the slider that lies on them.
function draw_strip() {
  const {pen, width} = prepare(by_id('strip')),
    scale = scale_of(view.from, view.until, width),
    lane = by_id('slider').offsetHeight / reels.length;
  reels.forEach((reel, i) => draw_lane(pen, reel, scale, {top: i * lane + 5, height: lane - 6, least: 5}));
  draw_labels(pen, scale, time_labels(scale), reels.length * lane);
}

// A frame marks the part in view, and the instants outside of it keep their names here.
function draw_overview() {
  const {pen, width} = prepare(by_id('overview')),
    c = look.colours,
    scale = scale_of(0, film_length, width),
    [top, base] = [8, 28],
    lane = (base - top) / reels.length,
    left = Math.min(scale.x(view.from), scale.x(view.until) - 3),
    right = Math.max(scale.x(view.until), left + 3);
  pen.fillStyle = c.line;
  pen.beginPath();
  for (const [x, y] of [[INSET, 0], [width - INSET, 0], [right, top], [left, top]]) pen.lineTo(x, y);
  pen.fill();
  pen.globalAlpha = 0.6;
  reels.forEach((reel, i) => draw_lane(pen, reel, scale, {top: top + i * lane, height: lane, least: 2}));
  pen.globalAlpha = 1;
  pen.strokeStyle = c.ink;
  pen.lineWidth = 1.5;
  pen.strokeRect(left, top, right - left, base - top);
  const named = is_pair ? [] : instants.filter(({time}) => !in_view(time)).map(one => ({...one, colour: c.ink}));
  draw_labels(pen, scale, [...named, ...time_labels(scale)], base);
}

export {draw_overview, draw_strip};
