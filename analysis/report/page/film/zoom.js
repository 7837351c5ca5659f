'use strict';
// The part of the film that the time line shows, and the ways to change it: buttons, keys, the wheel and two fingers.
const SHORTEST_VIEW = 1000; // Microseconds.
const spans = data.spans.at.map((at, i) => ({at, until: data.spans.until[i], kind: data.spans.names[data.spans.kind[i]]}));

// While `span` is set, the view shows that span and changes to the one that is nearest to the present instant. Otherwise it follows the instant.
const view = {from: 0, until: data.length, span: undefined, changed: true};
const view_length = () => view.until - view.from;
const in_view = time => time >= view.from && time <= view.until;

function set_view(from, length, span) {
  const shown = Math.min(data.length, Math.max(SHORTEST_VIEW, Math.round(length)));
  view.from = Math.max(0, Math.min(data.length - shown, Math.round(from)));
  view.until = view.from + shown;
  view.span = span;
  view.changed = true;
}
function view_span(span) {
  const margin = Math.max(0.25 * (span.until - span.at), 0.1 * SECOND);
  set_view(span.at - margin, span.until - span.at + 2 * margin, span);
}
function nearest_span() {
  const distance = span => Math.max(0, span.at - state.now, state.now - span.until);
  return spans.reduce((best, span) => (distance(span) < distance(best) ? span : best), view.span ?? spans[0]);
}
// The span that the button zooms to: the nearest one, and from there each of the others in turn.
const next_span = () => (view.span ? spans[(spans.indexOf(view.span) + 1) % spans.length] : nearest_span());

// Called when the present instant has changed.
function keep_in_view() {
  if (in_view(state.now)) return;
  if (!view.span) set_view(state.now - view_length() * (state.now > view.until ? 0.2 : 0.8), view_length());
  else if (nearest_span() !== view.span) view_span(nearest_span());
}

// The instant `about` keeps its place on the screen.
function zoom(factor, about = in_view(state.now) ? state.now : (view.from + view.until) / 2) {
  const length = Math.min(data.length, Math.max(SHORTEST_VIEW, view_length() / factor));
  set_view(about - ((about - view.from) * length) / view_length(), length);
  show();
}
function zoom_to_span() {
  if (!spans.length) return;
  view_span(next_span());
  go(in_view(state.now) ? state.now : view.span.at);
}
function zoom_to_all() {
  set_view(0, data.length);
  show();
}

function show_zoom_buttons() {
  const next = next_span(),
    set = (id, is_useless) => by_id(id).setAttribute('aria-disabled', is_useless); // A disabled button would lose the focus.
  by_id('zoom-span').hidden = !next;
  if (next) by_id('zoom-span').textContent = `Zoom to the ${next !== view.span && next.kind === view.span?.kind ? 'next ' : ''}${next.kind}`;
  set('zoom-in', view_length() <= SHORTEST_VIEW);
  set('zoom-out', view_length() >= data.length);
  set('zoom-all', view_length() >= data.length);
}

// One pointer on the time line chooses the instant. Two fingers zoom and move the view.
function listen_to_time_line() {
  const line = by_id('line'),
    fingers = new Map(), // The place of each pointer that is down, as a share of the time line.
    share_of = event => (event.clientX - line.getBoundingClientRect().left - INSET) / (line.clientWidth - 2 * INSET),
    time_at = share => view.from + Math.max(0, Math.min(1, share)) * view_length();
  let pinch, before;
  line.addEventListener('pointerdown', event => {
    if (event.button !== 0) return;
    line.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, share_of(event));
    if (fingers.size === 1) {
      [pinch, before] = [undefined, state.now];
      if (event.pointerType !== 'touch') go(time_at(share_of(event))); // A finger may be about to scroll the page.
    } else if (fingers.size === 2) {
      pinch = [...fingers.values()].map(time_at);
      state.now = state.playing ? state.now : before; // The first finger was not meant to move it.
    }
  });
  line.addEventListener('pointermove', event => {
    if (!fingers.has(event.pointerId)) return;
    fingers.set(event.pointerId, share_of(event));
    if (!pinch) return go(time_at(share_of(event)));
    if (fingers.size !== 2) return;
    const [a, b] = fingers.values(),
      length = Math.abs(pinch[1] - pinch[0]) / Math.max(0.02, Math.abs(b - a));
    set_view((pinch[0] + pinch[1]) / 2 - ((a + b) / 2) * Math.max(SHORTEST_VIEW, length), length);
    show();
  });
  line.addEventListener('pointerup', event => {
    if (fingers.delete(event.pointerId) && !pinch) go(time_at(share_of(event)));
  });
  line.addEventListener('pointercancel', event => {
    if (fingers.delete(event.pointerId) && !pinch && !state.playing) go(before); // The browser scrolls the page instead.
  });
  line.addEventListener(
    'wheel',
    event => {
      const pixels = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 30,
        sideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
      if (view_length() >= data.length && (sideways || event.deltaY > 0)) return; // There is no more to show, so the page scrolls.
      event.preventDefault();
      if (!sideways) return zoom(2 ** ((-event.deltaY * pixels) / (event.ctrlKey ? 100 : 240)), time_at(share_of(event)));
      set_view(view.from + (((event.deltaX || event.deltaY) * pixels) / line.clientWidth) * view_length(), view_length());
      show();
    },
    {passive: false},
  );
}

function make_zoom() {
  by_id('zoom-span').addEventListener('click', zoom_to_span);
  by_id('zoom-in').addEventListener('click', () => zoom(2));
  by_id('zoom-out').addEventListener('click', () => zoom(0.5));
  by_id('zoom-all').addEventListener('click', zoom_to_all);
  by_id('position').max = data.length;
  by_id('position').addEventListener('input', input => {
    const time = Number(input.target.value);
    if (!view.span || !in_view(time)) set_view(time - view_length() / 2, view_length());
    go(time);
  });
  listen_to_time_line();
  // The film opens zoomed if its first failover or outage would be too narrow to read.
  if (spans.length && spans[0].until - spans[0].at < data.length / 10) view_span(spans[0]);
}
