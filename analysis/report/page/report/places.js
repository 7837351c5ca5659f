'use strict';
// Where the brokers run, as a picture in which one can take places away.

// What a loss leaves of each partition. The data say which sets of replicas have a quorum.
// Kafka needs its controllers to go on without a replica.
function after_loss(lost) {
  const {brokers, partitions, quorums, controllers} = cluster.places;
  const remains = at => ![at.region, at.zone, at.node].some(place => lost.has(place));
  const runs = broker => remains(brokers[broker]);
  const can_change = !controllers || controllers.places.filter(remains).length >= controllers.needed;
  return partitions.map(replicas => {
    const alive = replicas.filter(runs),
      running = replicas.reduce((set, broker, i) => (runs(broker) ? set | (1 << i) : set), 0),
      quorum = quorums[replicas.length][running] === '1' && (can_change || alive.length === replicas.length);
    return {
      alive,
      quorum,
      leader: quorum ? alive[0] : null,
      moved: quorum && alive[0] !== replicas[0],
      short: quorum && alive.length < replicas.length,
    };
  });
}

function places_title() {
  const [zone, region] = [zone_word(found.picture), region_word(found.picture)];
  const losses = rows_of('survival'),
    survives = place => losses.some(row => row.lose === place) && losses.filter(row => row.lose === place).every(row => row.no_quorum === 0);
  const {brokers} = cluster.places,
    several = key => new Set(brokers.map(broker => broker[key])).size > 1;
  if (several('region') && survives('region')) return `It survives the loss of any one ${region}`;
  if (several('region') && cluster.places.failover?.carries > 0) return `If a ${region} fails, operators fail over to the other`;
  if (several('zone') && survives('two zones')) return `It survives the loss of any two ${zone}s`;
  if (several('zone') && survives('zone')) return `It survives the loss of any one ${zone}, but not of two`;
  if (several('node') && survives('node'))
    return `It survives the loss of any node, but not of ${several('zone') ? 'every' : 'its'} ${zone}`;
  return brokers.length > 1 ? 'The failure of one node can stop partitions' : 'Everything depends on one node';
}

function places_section() {
  if (!cluster.places) return false;
  const lost = new Set(),
    meaning = el('div', {class: 'meaning', 'aria-live': 'polite'});
  const map = places_map(place => {
    lost.has(place) ? lost.delete(place) : lost.add(place);
    update();
  });
  const restore = el('button', {type: 'button', onclick: restore_all}, 'Restore all');
  function restore_all() {
    lost.clear();
    update();
    map.node.querySelector('button').focus();
  }
  function update() {
    const states = after_loss(lost);
    map.show(states, lost);
    meaning.replaceChildren(...explain_loss(states, lost), ...(lost.size > 0 ? [restore] : []));
  }
  update();
  const key = (kind, words) => el('span', null, el('span', {class: 'replica ' + kind}), words);
  const legend = el('div', {class: 'legend'}, key('leads', 'leads'), key('', 'follows'), key('stands', 'no quorum'), key('gone', 'gone'));
  const {picture} = found,
    has_parts = picture.embedded.length + picture.external.length > 0 || picture.zones.some(zone => zone.parts.some(part => !part.is_broker)),
    elsewhere = picture.zones.filter(zone => !cluster.places.brokers.some(broker => broker.zone === zone.name));
  return section(
    'places',
    'Places',
    el('h2', null, places_title()),
    el('p', {class: 'screen'}, 'Select a place to see what happens if it fails.'),
    el(
      'div',
      {class: 'map' + (map.is_crowded ? ' many' : '')},
      el('div', null, map.node, map.node.querySelector('.replica') && legend, has_parts && other_parts(picture, elsewhere)),
      meaning,
    ),
    picture.functions.length > 0 && [el('h3', null, 'What users can do'), functions_table(picture.functions)],
    behind(
      'Table: what survives which loss',
      [
        {title: 'Lost', key: 'lose'},
        {title: 'Which', key: 'which'},
        {title: 'Partitions without a quorum', right: true, show: row => rounded(row.no_quorum)},
        {title: 'Get a new leader', right: true, show: row => rounded(row.leader_moves)},
        {title: 'Lose a replica', right: true, show: row => rounded(row.degraded)},
      ],
      rows_of('survival'),
    ),
  );
}

// Regions with their zones, nodes and replicas. `toggle` is called with the place that is chosen.
function places_map(toggle) {
  const {brokers} = cluster.places,
    all = brokers.map((_, i) => i),
    copies = all.map(copies_of);
  const is_crowded = brokers.length > 12 || Math.max(...copies.map(one => one.number)) > 8;
  const groups = (key, some) => [...new Set(some.map(i => brokers[i][key]))].map(name => [name, some.filter(i => brokers[i][key] === name)]);
  const boxes = new Map();
  function box(kind, place, title, inside) {
    const button = el('button', {type: 'button', 'aria-pressed': 'false', onclick: () => toggle(place)}, el('b', null, title));
    const node = el('div', {class: 'place ' + kind}, button, el('div', {class: inside.class}, ...inside.nodes));
    boxes.set(place, {button, node});
    return node;
  }
  const node_box = ([name, here]) => box('node', name, name, {class: 'copies', nodes: here.map(i => copies[i].node)});
  function zone_box([name, here]) {
    const nodes = groups('node', here);
    const node = box('zone', name, zone_title(found.picture, name), {class: 'nodes', nodes: nodes.map(node_box)}),
      parts = found.picture.zones.find(zone => zone.name === name).parts;
    node.append(part_list(parts.filter(part => !part.is_broker)) || '');
    if (!is_crowded) node.style.setProperty('--span', Math.min(3, nodes.length));
    return node;
  }
  const region_box = ([name, here]) =>
    box('region', name, `${capital(region_word(found.picture))} ${name}`, {class: 'zones', nodes: groups('zone', here).map(zone_box)});
  const regions = groups('region', all),
    most = key => Math.min(3, Math.max(...regions.map(([, here]) => groups(key, here).length)));
  const node = el(
    'div',
    {class: 'regions', style: `--wide:${most(is_crowded ? 'zone' : 'node')};--zones:${most('zone')}`},
    ...regions.map(region_box),
  );
  function show(states, lost) {
    for (const [place, {button, node}] of boxes) {
      button.setAttribute('aria-pressed', String(lost.has(place)));
      node.classList.toggle('lost', lost.has(place));
    }
    for (const one of copies) one.show(states);
  }
  return {node, show, is_crowded};
}

// The replicas that a broker holds: a circle for each, or their number if there are many.
function copies_of(broker) {
  const held = cluster.places.partitions.flatMap((replicas, partition) => (replicas.includes(broker) ? [partition] : []));
  const kind_of = state => (!state.alive.includes(broker) ? 'gone' : !state.quorum ? 'stands' : state.leader === broker ? 'leads' : 'follows');
  if (held.length > 24) {
    const node = el('p', {class: 'counts'}),
      words = {leads: 'leaders', follows: 'followers', stands: 'replicas without a quorum', gone: 'replicas gone'};
    const show = states => {
      const kinds = held.map(partition => kind_of(states[partition]));
      const parts = Object.entries(words).map(([kind, word]) => [kinds.filter(one => one === kind).length, word]);
      node.textContent = parts.flatMap(([count, word]) => (count > 0 ? [`${whole(count)}\u00a0${word}`] : [])).join(', ');
    };
    return {node, show, number: 1};
  }
  const circles = held.map(partition => el('span', {class: 'replica', role: 'img'}, String(partition + 1)));
  const words = {gone: 'is gone', stands: 'has no quorum', leads: 'leads here', follows: 'has a follower here'};
  const show = states =>
    held.forEach((partition, i) => {
      const kind = kind_of(states[partition]);
      circles[i].className = 'replica ' + kind;
      circles[i].title = reworded(`partition ${partition + 1} ${words[kind]}`);
      circles[i].setAttribute('aria-label', circles[i].title);
    });
  return {node: el('div', {class: 'replicas'}, ...circles), show, number: held.length};
}

function explain_loss(states, lost) {
  const {carries_without, outages, brokers, failover} = cluster.places,
    wait = value_of('failover.mean') ?? value_of('failover.p50');
  const healthy = value_of('throughput.healthy'),
    needed = cluster.demand > 0 ? `; ${needed_words('')}` : '';
  if (lost.size === 0) {
    const carried = is_number(healthy) && el('ul', null, el('li', null, `Throughput: ${load_said(healthy, ` ${commands()} per second`)}${needed}.`));
    return [el('b', null, 'The cluster is healthy'), carried].filter(Boolean);
  }
  const stopped = states.filter(state => !state.quorum).length,
    moved = states.filter(state => state.moved).length;
  const short = states.filter(state => state.short && !state.moved).length;
  const partitions = (many, one, more) => `${counted(many, 'partition', 'partitions')} ${many === 1 ? one : more}`;
  const [place] = lost,
    kind = brokers.some(broker => broker.region === place) ? 'region' : brokers.some(broker => broker.zone === place) ? 'zone' : 'node';
  const fails_over = failover?.carries > 0 && lost.size === 1 && kind === 'region' && stopped > 0,
    until = fails_over ? 'until operators fail over.' : 'until a quorum is back.';
  const facts = [
    stopped > 0 && partitions(stopped, 'accepts no writes ' + until, 'accept no writes ' + until),
    fails_over && is_number(failover.back_s) && `The cluster is back after ${duration(failover.back_s)} on average.`,
    fails_over && `Throughput after that: ${load_said(failover.carries, ` ${commands()} per second`)}${needed}.`,
    moved > 0 && partitions(moved, 'gets a new leader', 'get new leaders') + (is_number(wait) ? ` after about ${duration(wait)}. Requests can fail for longer: see the table above.` : '.'),
    short > 0 && partitions(short, 'has fewer replicas and stays available.', 'have fewer replicas and stay available.'),
  ];
  if (lost.size === 1) {
    const carries = carries_without[place],
      often = outages[kind];
    if (stopped < states.length && is_number(carries) && stopped === 0) facts.push(`Throughput: ${load_said(carries, ` ${commands()} per second`)}${needed}.`);
    if (often.per_year > 0)
      facts.push(
        `Each ${{node: 'node', zone: zone_word(found.picture), region: region_word(found.picture)}[kind]} fails about ${how_often(often.per_year)}` +
          (is_number(often.mean_s) && !fails_over ? `, on average for ${duration(often.mean_s)}.` : '.'),
      );
  }
  const title =
    stopped === 0
      ? 'The cluster stays available'
      : stopped === states.length
        ? 'The cluster is down' + (fails_over ? ' until the failover' : '')
        : `${stopped} of ${states.length} partitions are down`;
  return [el('b', null, title), el('ul', null, ...facts.filter(Boolean).map(fact => el('li', null, fact)))];
}
