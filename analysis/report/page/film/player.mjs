// The one clock of the page: the present instant, playing, and the address that names the instant.
import {SECOND, after, film_length, is_pair, reels} from './log.mjs';

const player = {
  now: 0,
  playing: false,
  speed: 0, // 0: each caption stays for as long as it takes to read.
  is_on_poster: true, // Nobody has moved the clock yet.
};

/** @type {(() => void)[]} */
const watchers = [];
/** @param {() => void} watcher It is called after each change of the player. */
const watch = watcher => void watchers.push(watcher);
const show = () => watchers.forEach(watcher => watcher());

// The instants at which a caption begins in any design, and the seconds to read it. Side by side, only the headlines get time.
/** @type {Map<number, number>} */
const reading = new Map();
for (const {log} of reels)
  log.events.at.forEach((at, i) => {
    const words = (is_pair ? log.events.text[i] : `${log.events.text[i]} ${log.events.why[i]}`).split(' ').length;
    reading.set(at, Math.max(reading.get(at) ?? 0, (is_pair ? 0.4 : 1.2) + 0.2 * words));
  });
const cuts = [...reading.keys()].sort((a, b) => a - b);

/**
 * The time in which no caption changes, around an instant.
 * @param {number} time
 */
function shot_at(time) {
  const i = Math.max(0, after(cuts, time) - 1);
  return {i, at: cuts[i], until: cuts[i + 1] ?? film_length};
}

// Simulated seconds in each real second.
function speed() {
  const {at, until} = shot_at(player.now);
  return player.speed || Math.max(1e-6, (until - at) / SECOND / (reading.get(at) ?? 1));
}

// The film opens on its first fault. Two designs differ most when both have had time to react.
const {faults} = reels[0].log,
  first = Math.max(0, faults.at.findIndex(at => at > 0)), // A replay may begin during an earlier one.
  fault_at = faults.at[first] ?? 0;
player.now = is_pair && faults.at.length > 0 ? Math.round((fault_at + faults.until[first]) / 2) : fault_at;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let linking;
// Browsers refuse to change the address hundreds of times in a row.
function link() {
  clearTimeout(linking);
  const before = location.hash; // A link that is followed meanwhile must stay: its event may come after the timer.
  // In a frame of the workbench, a relative address would refer to the outer page.
  const address = () => `${location.href.split('#')[0]}#t=${(player.now / SECOND).toFixed(6).replace(/\.?0+$/, '')}`;
  linking = setTimeout(() => location.hash === before && history.replaceState(null, '', address()), 200);
}

/** @param {number} time */
function go(time) {
  player.now = Math.max(0, Math.min(film_length, time));
  player.is_on_poster = false;
  show();
  if (!player.playing) link();
}

let frame_request = 0;
/** @param {number} last The time of the last frame, in milliseconds. */
function request_frame(last) {
  frame_request = requestAnimationFrame(time => {
    const step = (Math.max(0, Math.min(100, time - last)) / 1000) * speed() * SECOND;
    // A fast shot must not jump over the short ones that follow it.
    go(Math.min(player.now + step, player.speed ? Infinity : shot_at(player.now).until));
    if (player.now >= film_length) play(false);
    else request_frame(time);
  });
}

/**
 * From the poster and from the end, the film plays from just before the fault.
 * @param {boolean} on
 */
function play(on) {
  cancelAnimationFrame(frame_request);
  if (on && (player.is_on_poster || player.now >= film_length)) player.now = fault_at - 0.3 * (fault_at - shot_at(fault_at - 1).at);
  player.playing = on;
  go(player.now);
  if (on) request_frame(performance.now());
}

/** @param {1 | -1} by */
function step(by) {
  const {i, at} = shot_at(player.now),
    has_begun = player.now - at > 0.3 * SECOND * speed();
  go(cuts[Math.max(0, Math.min(cuts.length - 1, by < 0 && has_begun ? i : i + by))]);
}

function follow_address() {
  const found = /^#t=(\d+(\.\d+)?)$/.exec(location.hash);
  if (!found) return;
  cancelAnimationFrame(frame_request);
  player.playing = false;
  go(Math.round(Number(found[1]) * SECOND));
}

export {follow_address, go, play, player, shot_at, show, speed, step, watch};
