'use strict';
// The title, the captions and the controls.
function pace_in_words(factor) {
  if (factor > 0.7 && factor < 1.5) return 'real time';
  const rounded = value => Number(value.toPrecision(value < 10 ? 1 : 2)).toLocaleString('en-US');
  return factor < 1 ? `${rounded(1 / factor)} times slower` : `${rounded(factor)} times faster`;
}
// "broker 0" and "5 s" stay on one line.
const unbroken = words => reworded(words).replace(/ (?=\d)|(?<=\d) (?=(ms|s|min|h|days)\b)/g, '\u00a0');
function caption(i) {
  by_id('what').textContent = unbroken(data.events.text[i]);
  by_id('why').textContent = unbroken(data.events.why[i]);
}
function tell() {
  const i = event_at(state.now),
    digits = speed() < 0.1 ? 4 : 2;
  if (i !== state.shown) {
    state.shown = i;
    caption(i);
  }
  by_id('clock').textContent = clock_text(state.now, digits);
  by_id('pace').textContent = pace_in_words(speed());
  for (const slider of [by_id('slider'), by_id('position')]) {
    slider.value = state.now;
    slider.setAttribute('aria-valuetext', clock_text(state.now, 3));
  }
  by_id('slider').classList.toggle('away', !in_view(state.now));
}
function show() {
  if (view.changed) {
    view.changed = false;
    Object.assign(by_id('slider'), {min: view.from, max: view.until});
    draw_strip();
    draw_overview();
    make_marks();
  }
  show_zoom_buttons();
  draw_stage();
  tell();
}

function frame(time) {
  if (!state.playing) return;
  state.now = Math.min(data.length, state.now + (Math.min(100, time - state.last) / 1000) * speed() * SECOND);
  state.last = time;
  keep_in_view();
  show();
  if (state.now >= data.length) play(false);
  else requestAnimationFrame(frame);
}
function play(on) {
  if (on && state.now >= data.length) state.now = 0;
  state.playing = on;
  by_id('play').textContent = on ? 'Pause' : 'Play';
  if (on) {
    state.last = performance.now();
    requestAnimationFrame(frame);
  } else link();
}
// The address names the instant. Browsers refuse to change it hundreds of times in a row.
let linking;
function link() {
  clearTimeout(linking);
  const before = location.hash; // A link that is followed meanwhile must stay: its event may come after the timer.
  // In a frame of the workbench, a relative address would refer to the outer page.
  const address = () => `${location.href.split('#')[0]}#t=${(state.now / SECOND).toFixed(6).replace(/\.?0+$/, '')}`;
  linking = setTimeout(() => location.hash === before && history.replaceState(null, '', address()), 200);
}
function go(time) {
  state.now = Math.max(0, Math.min(data.length, time));
  keep_in_view();
  show();
  if (!state.playing) link();
}
function step(by) {
  const i = event_at(state.now),
    started = state.now - data.events.at[i] > 0.3 * SECOND * speed();
  go(data.events.at[Math.max(0, Math.min(data.events.at.length - 1, by < 0 && started ? i : i + by))]);
}
function follow() {
  const found = /^#t=(\d+(\.\d+)?)$/.exec(location.hash);
  if (!found) return;
  clearTimeout(linking);
  state.playing = false;
  by_id('play').textContent = 'Play';
  go(Math.round(found[1] * SECOND));
}

const speeds = [0, 0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100];
function faster(by) {
  const select = by_id('speed');
  select.selectedIndex = Math.max(0, Math.min(speeds.length - 1, select.selectedIndex + by));
  state.speed = speeds[select.selectedIndex];
  show();
}

function make_controls() {
  by_id('slider').addEventListener('input', input => go(Number(input.target.value)));
  by_id('play').addEventListener('click', () => play(!state.playing));
  by_id('back').addEventListener('click', () => step(-1));
  by_id('next').addEventListener('click', () => step(1));
  by_id('speed').append(...speeds.map(one => new Option(one === 0 ? 'guided' : one < 1 ? `1/${Math.round(1 / one)}` : `${one} ×`, one)));
  by_id('speed').addEventListener('change', () => faster(0));
  const key = (fill, edge, words) => el('li', {}, el('i', {style: `--key:var(--${fill});--edge:var(--${edge})`}), words);
  by_id('legend').append(
    el('li', {}, 'B0: broker 0'),
    key('works', 'works', 'leader, command'),
    key('paper', 'works', 'follower, answer'),
    key('soft', 'soft', 'heartbeat'),
    key('ink', 'ink', 'vote'),
    key('lost', 'lost', 'lost, no leader'),
    el('li', {}, el('i', {class: 'log'}), 'log, missing entries'),
  );
  document.addEventListener('keydown', event => {
    const on = event.target;
    if (
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      on.closest('select, summary, a') ||
      (on.type === 'range' && event.key.startsWith('Arrow')) ||
      (event.key === ' ' && on.closest('button'))
    )
      return;
    const action = {
      ' ': () => play(!state.playing),
      ArrowRight: () => step(1),
      ArrowLeft: () => step(-1),
      '+': () => faster(1),
      '-': () => faster(-1),
      Home: () => go(0),
      End: () => go(data.length),
      i: () => zoom(2),
      o: () => zoom(0.5),
      f: zoom_to_span,
      a: zoom_to_all,
    }[event.key.length === 1 ? event.key.toLowerCase() : event.key];
    if (action) {
      event.preventDefault();
      action();
    }
  });
}

function make_list() {
  const keys = [
    ['Space', 'play, pause'],
    ['←', 'previous event'],
    ['→', 'next event'],
    ['+', 'faster'],
    ['−', 'slower'],
    ['Home', 'from the start'],
    ['I', 'zoom in'],
    ['O', 'zoom out'],
    ['F', 'zoom to the failover or outage'],
    ['A', 'show all'],
  ];
  by_id('list').append(
    el(
      'div',
      {class: 'keys'},
      keys.map(([key, does]) => el('span', {}, el('kbd', {}, key), ' ' + does)),
      el('span', {}, 'On the time line, the wheel or two fingers zoom.'),
    ),
    el(
      'ol',
      {},
      data.events.at.map((time, i) =>
        el(
          'li',
          {},
          el('a', {href: '#t=' + time / SECOND}, clock_text(time, 4)),
          el('span', {}, data.events.text[i], el('span', {}, data.events.why[i])),
        ),
      ),
    ),
  );
}

// The stage must not move when a caption has more lines than the last one.
function reserve_room() {
  const told = document.querySelector('.told'),
    sizes = new Set();
  told.style.minHeight = '0';
  data.events.text.forEach((_, i) => {
    caption(i);
    sizes.add(told.offsetHeight);
  });
  told.style.minHeight = Math.max(...sizes) + 'px';
  state.shown = -1;
}

function read_colours() {
  const style = getComputedStyle(document.documentElement),
    names = ['paper', 'ink', 'soft', 'line', 'fill', 'works', 'lost', 'works-soft', 'lost-soft', 'on-works'];
  state.colours = Object.fromEntries(names.map(name => [name.replace('-', '_'), style.getPropertyValue('--' + name).trim()]));
  state.colours.on = state.colours.on_works;
  state.font = getComputedStyle(document.body).fontFamily;
  state.size = parseFloat(getComputedStyle(by_id('legend')).fontSize);
  layout = undefined;
}
let reserved_for = ''; // The width and the size of the type.
function redraw() {
  read_colours();
  view.changed = true;
  const sizes = `${innerWidth} ${state.size}`;
  if (reserved_for !== sizes) {
    reserved_for = sizes;
    reserve_room();
  }
  show();
}

document.title = `${data.scenario}: ${data.title}`;
by_id('title').append(`${data.scenario}: `, el('span', {}, unbroken(data.title)));
by_id('subtitle').textContent = data.subtitle;
make_controls();
make_zoom();
make_list();
redraw();
follow();
new ResizeObserver(redraw).observe(by_id('stage'));
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
addEventListener('hashchange', follow);
