// Puts the page together, and draws it again whenever the clock or the window changes.
import {make_controls, show_controls} from './controls.mjs';
import {film_length, is_pair, reels} from './log.mjs';
import {place_marks} from './marks.mjs';
import {by_id, read_look} from './pen.mjs';
import {follow_address, show, watch} from './player.mjs';
import {answer_lines, notes, result_card, titles} from './results.mjs';
import {make_scene} from './scene.mjs';
import {draw_overview, draw_strip} from './strip.mjs';
import {keep_in_view, make_zoom, show_zoom_buttons, view, view_length} from './zoom.mjs';

const scenes = reels.map(make_scene),
  words = titles();

function draw() {
  keep_in_view();
  if (view.changed) {
    view.changed = false;
    Object.assign(by_id('slider'), {min: view.from, max: view.until});
    document.body.classList.toggle('zoomed', view_length() < film_length);
    draw_strip();
    draw_overview();
    place_marks();
  }
  show_zoom_buttons();
  for (const scene of scenes) scene.update();
  show_controls();
}

function draw_anew() {
  read_look();
  view.changed = true;
  for (const scene of scenes) scene.resize();
  show();
}

document.title = words.window;
document.body.classList.toggle('pair', is_pair);
by_id('title').textContent = words.title;
by_id('subtitle').textContent = words.subtitle;
by_id('transport').before(...reels.map(result_card));
by_id('transport').after(...scenes.map(scene => scene.node));
by_id('notes').textContent = notes().join(' ');
by_id('answers').append(el('div', {class: 'columns'}, reels.map(answer_lines)));
by_id('answers').hidden = reels[0].log.answer.label.length === 0;
make_controls();
make_zoom();
watch(draw);
draw_anew();
follow_address();
new ResizeObserver(draw_anew).observe(scenes[0].canvas);
new MutationObserver(draw_anew).observe(document.documentElement, {attributeFilter: ['data-theme', 'class']});
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', draw_anew);
addEventListener('hashchange', follow_address);
