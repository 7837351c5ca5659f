// What one design shows while the film plays: its quorum meters, its stage and its caption.
import {arrange} from './layout.mjs';
import {is_pair, reels, unbroken} from './log.mjs';
import {make_meter} from './meters.mjs';
import {look, prepare, set_text} from './pen.mjs';
import {player} from './player.mjs';
import {as_named} from './results.mjs';
import {draw_stage} from './stage.mjs';

/** @param {Reel} reel */
const regions_of = ({log}) => log.places.name.filter((_, i) => log.places.kind[i] === 'region');
// Both stages get room for regions if one needs it, so that their rows are level.
const has_regions = reels.some(reel => regions_of(reel).length > 1);

/** @param {Reel} reel */
function make_caption({log, say, event_at}) {
  const [what, why] = [el('p', {class: 'what'}), el('p', {class: 'why'})],
    node = el('div', {class: 'caption', 'aria-live': 'polite'}, what, why);
  /** @param {number} i */
  function write(i) {
    set_text(what, unbroken(say(log.events.text[i])));
    set_text(why, unbroken(say(log.events.why[i])));
  }
  let reserved_for = 0; // A width.
  // The page must not move when a caption has more lines than the last one.
  function reserve_room() {
    if (reserved_for === node.clientWidth) return;
    reserved_for = node.clientWidth;
    node.style.minHeight = '0';
    const length = (/** @type {number} */ i) => 2 * log.events.text[i].length + log.events.why[i].length,
      longest = [...log.events.at.keys()].sort((a, b) => length(b) - length(a)).slice(0, 40);
    node.style.minHeight = Math.max(...longest.map(i => (write(i), node.offsetHeight))) + 'px';
  }
  return {node, reserve_room, update: () => write(event_at(player.now))};
}

/**
 * The groups that have no row: the controllers, and the weakest of the other partitions.
 * @param {Reel} reel
 */
function make_other_meters(reel) {
  const [controllers, weakest] = [make_meter('p', 'up'), make_meter('p', reel.log.counted)];
  /** @param {Partition[]} rest */
  function update(rest) {
    const own = reel.quorum_of(0, player.now),
      quorums = rest.flatMap(one => reel.quorum_of(one.number, player.now) ?? []),
      spare = (/** @type {Quorum} */ one) => one.up - one.needed - Number(one.is_lost),
      differ = new Set(quorums.map(spare)).size > 1,
      stopped = rest.filter(one => !reel.is_led(one, player.now)).length,
      title = `${rest.length} more partition${rest.length > 1 ? 's' : ''}${stopped ? ` (${stopped} stopped)` : ''}${differ ? ', the weakest' : ''}`;
    controllers.node.hidden = !own;
    weakest.node.hidden = quorums.length === 0;
    if (own) controllers.update('Controllers', own);
    if (quorums.length > 0) weakest.update(reel.say(title), quorums.reduce((least, one) => (spare(one) < spare(least) ? one : least)));
  }
  return {node: el('div', {class: 'others'}, weakest.node, controllers.node), update};
}

/** @param {Reel} reel */
function make_scene(reel) {
  const {log, say} = reel,
    label = 'The replicas in their zones. The meters and the caption say what happens.',
    canvas = el('canvas', {role: 'img', 'aria-label': label}),
    rows = el('ul', {class: 'meters'}),
    region = as_named('p', {class: 'region'}, has_regions ? '' : regions_of(reel)[0]),
    most_rows = Math.max(...reels.map(one => one.partitions.length)),
    stage = el('div', {class: 'stage', style: `--rows:${most_rows};--head:${has_regions ? 4 : 2.3}em`}, el('div', null, region, rows), canvas),
    [others, caption] = [make_other_meters(reel), make_caption(reel)],
    name = is_pair && as_named('p', {class: 'name'}, log.scenario);
  /** @type {Layout | undefined} */
  let layout;
  /** @type {ReturnType<typeof make_meter>[]} */
  let meters = [];
  function update() {
    const {pen, width, height} = prepare(canvas),
      captioned = log.events.partition[reel.event_at(player.now)];
    if (!layout || (captioned && !layout.rows.some(one => one.number === captioned))) {
      const least_row = look.size * (rows.clientWidth < 10 * look.size ? 5.1 : 4.1); // A narrow meter has four lines.
      layout = arrange(reel, {width, height, least_row, has_regions, captioned});
      meters = layout.rows.map(() => make_meter('li', log.counted));
      rows.replaceChildren(...meters.map(meter => meter.node));
      region.style.height = layout.head + 'px';
    }
    draw_stage(pen, reel, layout);
    layout.rows.forEach(({number}, i) => {
      const quorum = reel.quorum_of(number, player.now);
      if (quorum) meters[i].update(reel.partitions.length > 1 ? say(`Partition ${number}`) : 'Quorum', quorum);
    });
    others.update(layout.rest);
    caption.update();
  }
  function resize() {
    layout = undefined;
    caption.reserve_room();
  }
  return {node: el('div', {class: 'scene'}, name, stage, others.node, caption.node), canvas, update, resize};
}

export {make_scene};
