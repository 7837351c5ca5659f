'use strict';
// The programs of an installation in their places, and what users can do with them.

const zone_word = picture => (picture?.is_own ? 'hall' : 'zone');
const region_word = picture => (picture?.is_own ? 'site' : 'region');
// "Zone a" for us-east-1/a, and "Hall 1" for berlin/hall-1.
const zone_title = (picture, name) => `${capital(zone_word(picture))} ${name.split('/').pop().replace(/^(hall|zone)-/, '')}`;

function part_list(parts) {
  const item = part => el('li', {class: part.is_broker && 'broker'}, part.count > 1 ? `${part.count}\u00a0× ${part.name}` : part.name);
  return parts.length > 0 && el('ul', {class: 'parts'}, parts.map(item));
}

// What has no box of a zone. `zones` are those that the picture leaves out.
function other_parts(picture, zones = []) {
  const named = names => part_list(names.map(name => ({name}))),
    rows = [
      ...zones.map(zone => [`In ${zone.name}`, part_list(zone.parts)]),
      ['In each broker', named(picture.embedded)],
      ['External', named(picture.external)],
      ['Backups', picture.backups ? capital(tight(picture.backups)) : 'None'],
    ];
  return el(
    'dl',
    {class: 'facts other-parts'},
    rows.flatMap(([title, content]) => (content ? [el('dt', null, title), el('dd', null, content)] : [])),
  );
}

/** @param {{from: string, to: string, time: string}[]} trips Stored results of earlier releases have none. */
function trip_list(trips) {
  const item = (/** @type {typeof trips[number]} */ {from, to, time}) => el('li', null, `${from} ↔ ${to}: `, el('b', null, tight(time)));
  return trips.length > 0 && el('ul', {class: 'distances', 'aria-label': 'Round trips'}, trips.map(item));
}

// Shows a limited number of regions and zones, so that it fits on the paper.
function places_picture(picture) {
  const zones = picture.zones.slice(0, 9),
    left_out = picture.zones.length - zones.length;
  const zone_box = zone => el('div', {class: 'area'}, el('span', null, zone_title(picture, zone.name)), part_list(zone.parts));
  function region_box(name) {
    const here = zones.filter(zone => zone.region === name);
    return el(
      'div',
      {class: 'area region', style: `flex:${here.length} 1 ${12 * here.length}em`},
      el('b', null, `${capital(region_word(picture))} ${name}`),
      el('div', {class: 'areas'}, here.map(zone_box)),
    );
  }
  const second = picture.second_region && el('div', {class: 'area region', style: 'flex:1 1 12em'}, el('b', null, picture.second_region), el('div', {class: 'areas'}, part_list(picture.second_parts)));
  return [
    el('div', {class: 'areas'}, [...new Set(zones.map(zone => zone.region))].map(region_box), second),
    trip_list(picture.trips ?? []),
    left_out > 0 && el('p', {class: 'remark'}, `Not shown: ${counted(left_out, 'more ' + zone_word(picture), `more ${zone_word(picture)}s`)}.`),
  ];
}

const installation_picture = picture => [...places_picture(picture), other_parts(picture)];

function functions_table(functions) {
  return table(
    [
      {title: 'Function', key: 'name'},
      {title: 'Availability', right: true, show: row => tight(row.availability)},
      {title: 'Down\u00a0a\u00a0year', right: true, show: row => tight(row.downtime) || null},
    ],
    functions,
    {label: 'Availability of what users do'},
  );
}
