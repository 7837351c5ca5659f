// The buttons, the clock, the keys, the legend and the list of events.
import {SECOND, clock_text, film_length, is_pair, reels} from './log.mjs';
import {by_id, set_text} from './pen.mjs';
import {go, play, player, shot_at, show, speed, step} from './player.mjs';
import {as_named} from './results.mjs';
import {in_view, zoom, zoom_to_all, zoom_to_span} from './zoom.mjs';

const speeds = [0, 0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100];
const speed_choice = /** @type {HTMLSelectElement} */ (by_id('speed')),
  sliders = /** @type {HTMLInputElement[]} */ ([by_id('slider'), by_id('position')]);

/** @param {number} factor */
function pace_in_words(factor) {
  if (factor > 0.7 && factor < 1.5) return 'real time';
  const times = Math.max(factor, 1 / factor);
  return `${Number(times.toPrecision(times < 10 ? 1 : 2)).toLocaleString('en-US')}× ${factor < 1 ? 'slower' : 'faster'}`;
}

function show_controls() {
  const {at, until} = shot_at(player.now),
    is_fine = !player.is_on_poster && (player.speed ? player.speed < 0.1 : until - at < 0.1 * SECOND);
  set_text(by_id('clock'), clock_text(player.now, is_fine ? 4 : 1));
  by_id('clock').classList.toggle('long', (by_id('clock').textContent ?? '').length > 7);
  set_text(by_id('pace'), player.playing ? pace_in_words(speed()) : '');
  set_text(by_id('play'), player.playing ? 'Pause' : 'Play');
  by_id('play').classList.toggle('playing', player.playing);
  for (const slider of sliders) {
    slider.value = String(player.now);
    slider.setAttribute('aria-valuetext', clock_text(player.now, 3));
  }
  sliders[0].classList.toggle('away', !in_view(player.now));
}

/** @param {number} by */
function faster(by) {
  speed_choice.selectedIndex = Math.max(0, Math.min(speeds.length - 1, speed_choice.selectedIndex + by));
  player.speed = speeds[speed_choice.selectedIndex];
  show();
}

/** @type {[key: string, shown: string, does: string, act: () => void][]} */
const keys = [
  [' ', 'Space', 'play, pause', () => play(!player.playing)],
  ['arrowleft', '←', 'previous event', () => step(-1)],
  ['arrowright', '→', 'next event', () => step(1)],
  ['+', '+', 'faster', () => faster(1)],
  ['-', '−', 'slower', () => faster(-1)],
  ['home', 'Home', 'to the start', () => go(0)],
  ['end', 'End', 'to the end', () => go(film_length)],
  ['i', 'I', 'zoom in', () => zoom(2)],
  ['o', 'O', 'zoom out', () => zoom(0.5)],
  ['f', 'F', 'zoom to the failover or outage', zoom_to_span],
  ['a', 'A', 'show all', zoom_to_all],
];

/** @param {KeyboardEvent} event */
function press_key(event) {
  const own = event.key === ' ' ? ', button' : event.key.startsWith('Arrow') ? ', [type=range]' : '',
    is_for_control = event.target instanceof Element && event.target.closest('select, summary, a' + own),
    act = keys.find(([key]) => key === event.key.toLowerCase())?.[3];
  if (!act || is_for_control || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  act();
}

function make_legend() {
  const entries = [
    ['leader', 'leader'],
    ['follower', 'follower'],
    ['client', 'clients'],
    ['log', 'log'],
    ['vote', 'vote'],
    ['answered', 'answered'],
    ['failed', 'failed'],
    ['stopped', 'no writes'],
  ];
  by_id('legend').append(...entries.map(([kind, words]) => el('li', null, el('i', {class: kind}), words)));
  const lane = (/** @type {Reel} */ {log}) => el('div', null, is_pair ? as_named('b', null, log.scenario) : el('b', null, 'Requests'));
  by_id('lanes').append(...reels.map(lane));
}

/** @param {Reel} reel */
function event_list({log: {events, scenario}, say}) {
  /** @type {(time: number, i: number) => HTMLElement} */
  function item(time, i) {
    const words = el('span', null, say(events.text[i]), el('span', null, say(events.why[i])));
    return el('li', null, el('a', {href: '#t=' + time / SECOND}, clock_text(time, 4)), words);
  }
  return el('div', null, is_pair && as_named('h2', null, scenario), el('ol', null, events.at.map(item)));
}

function make_controls() {
  sliders[0].addEventListener('input', () => go(Number(sliders[0].value)));
  by_id('play').addEventListener('click', () => play(!player.playing));
  by_id('back').addEventListener('click', () => step(-1));
  by_id('next').addEventListener('click', () => step(1));
  speed_choice.append(...speeds.map(one => new Option(one === 0 ? 'guided' : one < 1 ? `1/${Math.round(1 / one)}` : `${one} ×`, String(one))));
  speed_choice.addEventListener('change', () => faster(0));
  document.addEventListener('keydown', press_key);
  make_legend();
  const hints = keys.map(([, shown, does]) => el('span', null, el('kbd', null, shown), ' ' + does));
  by_id('list').append(
    el('div', {class: 'keys'}, hints, el('span', null, 'Scroll or pinch on the timeline to zoom.')),
    el('div', {class: 'columns'}, reels.map(event_list)),
  );
}

export {make_controls, show_controls};
