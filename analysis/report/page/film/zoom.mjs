// The part of the film that the time line shows, and the ways to change it: buttons, keys, the wheel and two fingers.
import {SECOND, film_length, is_pair, reels} from './log.mjs';
import {by_id} from './pen.mjs';
import {go, player, show} from './player.mjs';

const INSET = 8; // Half the width of a slider's thumb.
const SHORTEST_VIEW = 1000; // Microseconds.
const spans = reels.flatMap(reel => reel.spans).sort((a, b) => a.at - b.at);

// While `span` is set, the view shows that span and changes to the one that is nearest to the present instant. Otherwise it follows the instant.
/** @type {{from: number, until: number, span?: Span, changed: boolean}} */
const view = {from: 0, until: film_length, changed: true};
const view_length = () => view.until - view.from;
/** @param {number} time */
const in_view = time => time >= view.from && time <= view.until;
/** @param {number} length */
const possible = length => Math.min(film_length, Math.max(SHORTEST_VIEW, length));

/** @type {(from: number, length: number, span?: Span) => void} */
function set_view(from, length, span) {
  const shown = possible(Math.round(length));
  view.from = Math.max(0, Math.min(film_length - shown, Math.round(from)));
  view.until = view.from + shown;
  view.span = span;
  view.changed = true;
}
/** @param {Span} span */
function view_span(span) {
  const margin = Math.max(0.25 * (span.until - span.at), 0.1 * SECOND);
  set_view(span.at - margin, span.until - span.at + 2 * margin, span);
}
function nearest_span() {
  const distance = (/** @type {Span} */ span) => Math.max(0, span.at - player.now, player.now - span.until);
  return spans.reduce((best, span) => (distance(span) < distance(best) ? span : best), view.span ?? spans[0]);
}
// The span that the button zooms to: the nearest one, and from there each of the others in turn.
const next_span = () => (view.span ? spans[(spans.indexOf(view.span) + 1) % spans.length] : nearest_span());

let followed = player.now;
// The view follows the clock, but the user may move it away from a clock that stands still.
function keep_in_view() {
  const has_moved = followed !== player.now;
  followed = player.now;
  if (!has_moved || in_view(player.now)) return;
  if (!view.span) set_view(player.now - view_length() * (player.now > view.until ? 0.2 : 0.8), view_length());
  else if (nearest_span() !== view.span) view_span(nearest_span());
}

/**
 * @param {number} factor
 * @param {number} about This instant keeps its place on the screen.
 */
function zoom(factor, about = in_view(player.now) ? player.now : (view.from + view.until) / 2) {
  const length = possible(view_length() / factor);
  set_view(about - ((about - view.from) * length) / view_length(), length);
  show();
}
function zoom_to_span() {
  if (!spans.length) return;
  const span = next_span();
  view_span(span);
  go(in_view(player.now) ? player.now : span.at);
}
function zoom_to_all() {
  set_view(0, film_length);
  show();
}

function show_zoom_buttons() {
  const next = next_span();
  /** @type {(id: string, is_useless: boolean) => void} A disabled button would lose the focus. */
  const set = (id, is_useless) => by_id(id).setAttribute('aria-disabled', String(is_useless));
  by_id('zoom-span').hidden = !next;
  if (next) by_id('zoom-span').textContent = `Zoom to the ${next !== view.span && next.kind === view.span?.kind ? 'next ' : ''}${next.kind}`;
  set('zoom-in', view_length() <= SHORTEST_VIEW);
  set('zoom-out', view_length() >= film_length);
  set('zoom-all', view_length() >= film_length);
}

const time_line = by_id('line');
/** @param {MouseEvent} event */
const share_of = event => (event.clientX - time_line.getBoundingClientRect().left - INSET) / (time_line.clientWidth - 2 * INSET);
/** @param {number} share */
const time_at = share => view.from + Math.max(0, Math.min(1, share)) * view_length();

// One pointer on the time line chooses the instant. Two fingers zoom and move the view.
function listen_to_pointers() {
  /** @type {Map<number, number>} The place of each pointer that is down, as a share of the time line. */
  const fingers = new Map();
  /** @type {number[] | undefined} The instants below two fingers. */
  let pinch;
  let before = 0;
  time_line.addEventListener('pointerdown', event => {
    if (event.button !== 0) return;
    time_line.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, share_of(event));
    if (fingers.size === 1) {
      [pinch, before] = [undefined, player.now];
      if (event.pointerType !== 'touch') go(time_at(share_of(event))); // A finger may be about to scroll the page.
    } else if (fingers.size === 2) {
      pinch = [...fingers.values()].map(time_at);
      if (!player.playing) followed = player.now = before; // The first finger was not meant to move it.
    }
  });
  time_line.addEventListener('pointermove', event => {
    if (!fingers.has(event.pointerId)) return;
    fingers.set(event.pointerId, share_of(event));
    if (!pinch) return go(time_at(share_of(event)));
    if (fingers.size !== 2) return;
    const [a, b] = fingers.values(),
      length = Math.abs(pinch[1] - pinch[0]) / Math.max(0.02, Math.abs(b - a));
    set_view((pinch[0] + pinch[1]) / 2 - ((a + b) / 2) * Math.max(SHORTEST_VIEW, length), length);
    show();
  });
  time_line.addEventListener('pointerup', event => {
    if (fingers.delete(event.pointerId) && !pinch) go(time_at(share_of(event)));
  });
  time_line.addEventListener('pointercancel', event => {
    if (fingers.delete(event.pointerId) && !pinch && !player.playing) go(before); // The browser scrolls the page instead.
  });
}

/** @param {WheelEvent} event */
function turn_wheel(event) {
  const pixels = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 30,
    sideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
  if (view_length() >= film_length && (sideways || event.deltaY > 0)) return; // There is no more to show, so the page scrolls.
  event.preventDefault();
  if (!sideways) return zoom(2 ** ((-event.deltaY * pixels) / (event.ctrlKey ? 100 : 240)), time_at(share_of(event)));
  set_view(view.from + (((event.deltaX || event.deltaY) * pixels) / time_line.clientWidth) * view_length(), view_length());
  show();
}

function make_zoom() {
  const position = /** @type {HTMLInputElement} */ (by_id('position'));
  by_id('zoom-span').addEventListener('click', zoom_to_span);
  by_id('zoom-in').addEventListener('click', () => zoom(2));
  by_id('zoom-out').addEventListener('click', () => zoom(0.5));
  by_id('zoom-all').addEventListener('click', zoom_to_all);
  position.max = String(film_length);
  position.addEventListener('input', () => {
    const time = Number(position.value);
    if (!view.span || !in_view(time)) set_view(time - view_length() / 2, view_length());
    go(time);
  });
  listen_to_pointers();
  time_line.addEventListener('wheel', turn_wheel, {passive: false});
  // One design opens zoomed if its first failover or outage would be too narrow to read.
  if (!is_pair && spans.length && spans[0].until - spans[0].at < film_length / 10) view_span(spans[0]);
}

export {INSET, in_view, keep_in_view, make_zoom, show_zoom_buttons, view, view_length, zoom, zoom_to_all, zoom_to_span};
