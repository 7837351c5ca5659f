// The picture of the shown cluster with the board's marks. Pointing at a place shows what its loss leaves.
import {layout_said, levels, loss_of, loss_said, places, places_at, worst_place} from './quorum.mjs';

/**
 * @typedef {import('./quorum.mjs').Level} Level
 * @typedef {import('./quorum.mjs').Loss} Loss
 * @typedef {(level?: Level, place?: string) => void} Preview Without arguments, everything runs again.
 */

/** @type {(level: Level, place: string) => string} */
const place_title = (level, place) => (level === 'zone' ? zone_title(found.picture, place) : place);

/** @type {(level: Level, place: string) => string} */
function place_called(level, place) {
  if (level !== 'zone') return `${level} ${place}`;
  const region = places_at('region').length > 1 ? ` of ${place.split('/')[0]}` : '';
  return place_title(level, place).replace(/^./, first => first.toLowerCase()) + region;
}

/** @returns {{name: string, parts: {name: string, is_broker: boolean}[]}[]} */
const all_zones = () => found.picture.zones;

/** @param {string} zone */
const other_components = zone =>
  all_zones()
    .flatMap(({name, parts}) => (name === zone ? parts : []))
    .flatMap(one => (one.is_broker ? [] : one.name));

/** @param {string[]} names */
const components_said = names => `+ ${names.length === 1 ? names[0] : `${names.length} components`}`;

// Losing the only hall of a site is losing the site.
const has_only_sites = () =>
  found.picture.is_own &&
  places_at('region').length > 1 &&
  places_at('zone').length === places_at('region').length;

/** @type {(preview: Preview, level: Level, place: string) => object} */
const pointing_at = (preview, level, place) => ({
  onpointerenter: () => preview(level, place),
  onpointerleave: () => preview(),
  onfocus: () => preview(level, place),
  onblur: () => preview(),
  onclick: () => break_place(place),
});

/**
 * A cluster of one group shows roles instead of the number of its only partition.
 * @param {number} broker
 * @returns {{node: HTMLElement, show: (states: Loss['states']) => void}}
 */
function broker_part(broker) {
  const {partitions} = places();
  if (partitions.length > 1) return copies_of(broker);
  const node = el('span', {class: 'role'});
  /** @param {Loss['states']} states */
  function show([{alive, quorum, leader}]) {
    const [kind, words] = !alive.includes(broker)
      ? ['gone', 'down']
      : !quorum
        ? ['stands', 'no quorum']
        : leader === broker
          ? ['leads', 'leader']
          : ['', 'follower'];
    refill(
      node,
      partitions[0].includes(broker) ? [el('i', {class: `replica ${kind}`}), words] : 'no replica',
    );
  }
  return {node, show};
}

/** @param {RoundTrip} trip */
const trip_time = ({seconds, is_assumed}) => duration(seconds) + (is_assumed ? ' (assumed)' : '');

/** @param {RoundTrip} trip */
const trip_ends = ({from, to}) => [from, to].map(name => name.split('/').pop()).join(' – ');

/** @param {RoundTrip[]} trips */
const trips_in_words = trips =>
  trips.length > 0 &&
  verbatim(
    'p',
    {class: 'hint'},
    `Round trips: ${trips.map(trip => `${trip_ends(trip)} ${trip_time(trip)}`).join(', ')}.`,
  );

/**
 * The round trips as dimension lines below up to three places, which stand side by side.
 * @param {string[]} names
 * @param {RoundTrip[]} trips
 */
function round_trips(names, trips) {
  /** @type {(from: number, to: number, words: string, label: string) => HTMLElement} */
  const line = (from, to, words, label) =>
    el(
      'li',
      {style: `grid-column:${2 * from + 2}/${2 * to + 2}`, 'aria-label': `${label}: ${words}`},
      el('span', null, words),
    );
  const list = {class: 'trips', 'aria-label': 'Round trips', style: `--places:${2 * names.length}`};
  if (trips.length === 0) return false;
  if (trips.length > 1 && new Set(trips.map(trip_time)).size === 1)
    return el(
      'ul',
      {...list, style: '--places:6'},
      line(0, 2, `round trip ${trip_time(trips[0])} between any two`, 'All pairs'),
    );
  if (names.length > 3) return trips_in_words(trips);
  const spans = trips.map(trip => ({trip, from: names.indexOf(trip.from), to: names.indexOf(trip.to)}));
  spans.sort((a, b) => a.to - a.from - (b.to - b.from));
  return el(
    'ul',
    list,
    spans.map(({trip, from, to}, i) =>
      line(from, to, (i === spans.length - 1 ? 'round trip ' : '') + trip_time(trip), trip_ends(trip)),
    ),
  );
}

/**
 * @param {Design} design
 * @param {Preview} preview
 */
function places_drawing(design, preview) {
  const {brokers} = places(),
    parts = brokers.map((_, broker) => broker_part(broker)),
    regions = places_at('region');
  /** @type {Map<string, HTMLElement>} */
  const boxes = new Map();
  /** @type {(level: Level, outer: Level, place: string) => string[]} */
  const inside = (level, outer, place) => [
    ...new Set(brokers.filter(one => one[outer] === place).map(one => one[level])),
  ];
  /** @type {(level: Level, place: string, ...content: unknown[]) => HTMLElement} */
  function box(level, place, ...content) {
    const title = place_title(level, place),
      is_critical = (level !== 'region' || regions.length > 1) && loss_of(place).stopped > 0,
      label = level === 'zone' ? title : `${reworded(capital(level))} ${title}`;
    const button = el('button', {
      type: 'button',
      'aria-label': label,
      'aria-describedby': 'picture-story',
      ...pointing_at(preview, level, place),
    });
    button.append(
      verbatim('span', null, level === 'region' && regions.length === 1 ? label : title),
      is_critical ? el('b', {class: 'critical'}, '✗') : '',
    );
    const node = el('div', {class: `spot ${level}`}, button, ...content);
    boxes.set(place, node);
    return node;
  }
  /** @type {(zone: string) => unknown[]} */
  function zone_content(zone) {
    const nodes = inside('node', 'zone', zone).map(node =>
      box(
        'node',
        node,
        brokers.flatMap((one, i) => (one.node === node ? parts[i].node : [])),
      ),
    );
    const others = other_components(zone);
    return [
      el('div', {class: 'machines'}, nodes),
      others.length > 0 && el('p', {class: 'hint others', title: listed(others)}, components_said(others)),
    ];
  }
  /** @type {(region: string) => HTMLElement} */
  function region_box(region) {
    const zones = inside('zone', 'region', region);
    if (has_only_sites()) return box('region', region, zone_content(zones[0]));
    const row = el(
      'div',
      {class: 'side-by-side'},
      zones.map(zone => box('zone', zone, zone_content(zone))),
    );
    return box(
      'region',
      region,
      row,
      regions.length === 1 && round_trips(zones, design.overview.round_trips),
    );
  }
  const node = el(
    'div',
    {class: 'drawing'},
    el('div', {class: 'side-by-side'}, regions.map(region_box)),
    regions.length > 1 && round_trips(regions, design.overview.round_trips),
  );
  /** @type {(loss: Loss, place?: string) => void} */
  function show({states}, place) {
    for (const [name, one] of boxes) one.classList.toggle('lost', name === place);
    for (const one of parts) one.show(states);
  }
  return {node, show};
}

/** @param {Loss} loss */
function quorum_meter({up, size, needed, stopped}) {
  /** @type {(_: unknown, i: number) => HTMLElement} */
  const cell = (_, i) =>
    el('i', {class: [i < up && 'up', i === needed - 1 && 'needed'].filter(Boolean).join(' ') || null});
  return [
    el(
      'span',
      {class: stopped > 0 ? 'cells stopped' : 'cells', 'aria-hidden': 'true'},
      Array.from({length: size}, cell),
    ),
    el('b', null, `${up} of ${size} up, ${needed} needed`),
  ];
}

/** @type {(board: Board, preview?: Preview) => HTMLElement} */
function failure_marks({failures, rows: [row]}, preview) {
  const items = levels.map((level, i) => {
    if (preview && level === 'zone' && has_only_sites()) return false;
    const content = [el('span', null, `${capital(failures[i])} fails`), ' ', board_chip(row.marks[level])];
    if (!preview || row.marks[level].mark === null) return el('li', null, el('div', null, content));
    return el(
      'li',
      null,
      el('button', {type: 'button', ...pointing_at(preview, level, worst_place(level))}, content),
    );
  });
  return el(
    'div',
    null,
    el('p', {class: 'hint', id: 'marks-title'}, 'How long requests fail'),
    el('ul', {class: 'board marks', 'aria-labelledby': 'marks-title'}, items),
  );
}

/** @param {Design} design */
function interactive_picture(design) {
  const [meter, story] = [el('p', {class: 'meter'}), el('p', {id: 'picture-story'})],
    usual = layout_said(place_called, design.overview.board.rows[0].marks);
  /** @type {Preview} */
  function preview(level, place) {
    const loss = loss_of(place);
    drawing.show(loss, place);
    refill(
      meter,
      quorum_meter(loss),
      el('span', {class: 'hint'}, place ? 'Click to simulate' : 'Hover to preview'),
    );
    refill(story, level && place ? loss_said(place_called(level, place), level, loss) : usual);
  }
  const drawing = places_drawing(design, preview),
    key = el(
      'p',
      {class: 'hint'},
      places().partitions.length > 1 && 'Circles are replicas. Leaders are filled. ',
      drawing.node.querySelector('.critical') && [
        el('b', {class: 'critical'}, '✗'),
        ' Losing it stops writes.',
      ],
    );
  preview();
  return [
    failure_marks(design.overview.board, preview),
    el('div', {class: 'scroll'}, drawing.node),
    key,
    meter,
    story,
  ];
}

// Several clusters, and one with too many brokers, get the plain picture of the decision paper.
/** @param {Design} design */
function plain_picture({overview}) {
  const region = {
    class: 'scroll',
    tabindex: 0,
    role: 'region',
    'aria-label': 'The components in their places',
  };
  const zones = all_zones().map(zone => {
    const others = other_components(zone.name);
    return {
      ...zone,
      parts: [
        ...zone.parts.filter(one => one.is_broker),
        ...(others.length > 0 ? [{name: components_said(others)}] : []),
      ],
    };
  });
  return [
    failure_marks(overview.board),
    el('div', region, places_picture({...found.picture, zones}), trips_in_words(overview.round_trips)),
  ];
}

function picture_part() {
  const node = el('div', {
    class: 'picture pane',
    role: 'group',
    'aria-label': 'The cluster, and what failures do to it',
  });
  // The boxes shrink until they fit. The picture scrolls only if the smallest ones do not.
  function fit() {
    const room = node.querySelector('.scroll');
    for (const size of ['roomy', 'usual', 'small', 'smallest']) {
      node.dataset.size = size;
      if (!room || room.scrollHeight <= room.clientHeight) return;
    }
  }
  when('shown', (/** @type {Design} */ design) => {
    refill(
      node,
      cluster.places && found.clusters.length === 1 ? interactive_picture(design) : plain_picture(design),
    );
    fit();
  });
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(node);
  return node;
}

export {picture_part};
