// The first screen of "Design": node serve_overview.mjs FOLDER [firefox]. The folder takes the saved files.
import {spawnSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {
  check,
  check_accessibility,
  check_layout,
  finish,
  is,
  launch,
  launch_firefox,
  shows,
  texts,
} from './browser.mjs';
import {
  open_start,
  reloaded,
  saved_file,
  settled,
  start_server,
  surveyed,
  tiles,
  tried_rows,
  user_of,
} from './served.mjs';

const [folder, browser_name] = process.argv.slice(2),
  browser = await (browser_name === 'firefox' ? launch_firefox() : launch()),
  url = await start_server(),
  laptop = {width: 1366, height: 768},
  own_file = name => readFileSync(new URL(`own/${name}`, import.meta.url), 'utf8'),
  link_of = scenario => new URLSearchParams({scenario});

const point_label = (page, words) => page.locator('.plot .label', {hasText: words});
const choose_point = (page, words) =>
  point_label(page, words)
    .click()
    .then(() => surveyed(page));
const plain = text => text.replaceAll('\u00a0', ' ');

// The tiles, the picture and the chart are on the screen together, and nothing in them is cut off.
async function check_first_screen(page) {
  await page.mouse.move(0, 0);
  await page.evaluate(() => scrollTo(0, 0));
  const faults = await page.evaluate(() => {
    const box = selector => document.querySelector(selector).getBoundingClientRect(),
      [picture, chart, plot] = ['.picture', '.cost-chart', '.plot'].map(box),
      is_outside = ({left, right, top, bottom}) =>
        left < plot.left - 1 || right > plot.right + 1 || top < plot.top - 1 || bottom > plot.bottom + 1,
      is_cut = node => node.scrollHeight > node.clientHeight + 1 || node.scrollWidth > node.clientWidth + 1;
    return [
      ...['.judgement', '.tiles', '.picture', '.cost-chart'].filter(
        part => box(part).height === 0 || box(part).bottom > innerHeight,
      ),
      box('.judgement').height > 30 && 'the verdict has several lines',
      (picture.top !== chart.top || picture.right > chart.left || picture.top < box('.tiles').bottom) &&
        'the order of the parts',
      ...[...document.querySelectorAll('.pane, .picture .scroll, .tiles > div')]
        .filter(is_cut)
        .map(node => `${node.className} is cut off`),
      ...[...document.querySelectorAll('.plot text')]
        .filter(text => is_outside(text.getBoundingClientRect()))
        .map(text => text.textContent),
    ].filter(Boolean);
  });
  is(page, faults, [], 'faults of the first screen');
  await check_layout(page);
}

async function check_all_looks(page) {
  const name = page.title_of_test;
  for (const [size, colorScheme] of [
    [{width: 390, height: 800}, 'dark'],
    [laptop, 'dark'],
    [laptop, 'light'],
  ]) {
    page.title_of_test = `${name} at ${size.width} pixels, ${colorScheme}`;
    await page.setViewportSize(size);
    await page.emulateMedia({colorScheme});
    await page.evaluate(() => scrollTo(0, 0));
    await settled(page);
    await (size === laptop ? check_first_screen(page) : check_layout(page));
    await check_accessibility(page);
  }
  page.title_of_test = name;
}

// Every neighbour has the figures and the marks that `nines sweep` prints for the same setting.
async function check_neighbours(page, library, settings) {
  is(
    page,
    (await texts(page, '.plot .neighbour .label')).sort(),
    Object.keys(settings).sort(),
    'the neighbours',
  );
  for (const [name, setting] of Object.entries(settings)) {
    const command = [
        'sweep',
        library,
        '--vary',
        setting,
        '--method',
        'exact',
        '--format',
        'json',
        '--jobs',
        '1',
      ],
      [{cells, marks}] = JSON.parse(spawnSync(process.env.NINES, command, {encoding: 'utf8'}).stdout).board
        .rows,
      wanted = [...cells.slice(0, 4), ...Object.values(marks)].map(one => plain(one.text)),
      row = page.locator('.tried .neighbour', {has: page.getByRole('button', {name, exact: true})});
    is(page, await texts(row, '.amount:not(.further) .value, .chip'), wanted, `the row of ${name}`);
    await point_label(page, name).hover();
    is(
      page,
      await texts(page, '.dot-card dd'),
      [`${wanted[0]} USD`, `${wanted[1]} min a year`, `once in ${wanted[2]}`, `${wanted[3]}/s`],
      `the card of ${name}`,
    );
  }
}

// Are five members worth their price?
async function five_members(page, user) {
  await user.press('etcd');
  await surveyed(page);
  await check_neighbours(page, 'etcd-three-zones', {
    '5 members': 'members=5',
    '1 zone': 'zones=1',
    '2 zones': 'zones=2',
    '3 regions': 'regions=3',
  });
  is(page, await page.locator('.plot .arrow').count(), 0, 'arrows before a change');
  const before = await tiles(page);
  await choose_point(page, '5 members');
  const after = await tiles(page),
    more = parseInt(after[0]) - parseInt(before[0]);
  await shows(
    page,
    '.pinning',
    new RegExp(`^Compared with A \\(3 members, 3 zones\\): It costs ${more} USD more\\.`),
    /tolerates 2 failed members instead of 1/,
    /downtime is about the same/,
  );
  is(
    page,
    (await texts(page, '.tiles .change')).slice(0, 3),
    [`${more} USD more`, 'about the same', `Better: was ${before[2]}`],
    'the differences',
  );
  await shows(page, '.meter', /^5 of 5 up, 3 needed/);
  is(page, await page.getByRole('button', {name: 'More members'}).count(), 1, 'buttons that add a member');

  // The arrow leads from the centre of the earlier point to the ring of the new one.
  const [arrow, from, to] = await Promise.all(
    ['.arrow.latest', '[aria-label^="A:"] .symbol', '[aria-label^="B:"] .symbol'].map(one =>
      page.locator(`.plot ${one}`).boundingBox(),
    ),
  );
  check(
    Math.abs(arrow.x - from.x - from.width) < 8 && Math.abs(arrow.x + arrow.width - to.x) < 12,
    `the arrow is at ${JSON.stringify([arrow, from, to])}`,
  );
  await choose_point(page, '7 members');
  await reloaded(page);
  await surveyed(page);
  is(page, await page.locator('.plot .arrow').count(), 2, 'arrows after two changes and a reload');
  await choose_point(page, /^B/);
  await check_all_looks(page);
  if (browser_name !== 'firefox') {
    const chart = readFileSync(await saved_file(page, folder, () => user.press('Save chart')), 'utf8');
    check(
      chart.includes('B: 5 members') && !chart.includes('var(--'),
      'the saved chart lacks its labels or its colours',
    );
  }

  // Compare has the design with which the tiles compare.
  await user.tab('Compare');
  await page.locator('.compared .board').waitFor();
  is(
    page,
    await texts(page, '.compared .board .label'),
    ['Design A (3 members)', 'Design B (5 members)'],
    'the candidates',
  );
  for (const [letter, name] of [
    ['A', 'Three'],
    ['B', 'Five'],
  ])
    await user.fill('#compare', {[`Name of design ${letter}`]: name});
  const paper = page.frameLocator('#compare iframe').locator('#paper', {hasText: 'Five'});
  for (const part of [paper, page.locator('.compared')])
    is(page, (await part.innerText()).match(/.*broker.*/gi), null, 'brokers in a comparison of etcd');
}

// Why are two zones not enough? This job uses only the keyboard.
async function two_zones(page) {
  const focused = () => page.evaluate(() => document.activeElement.getAttribute('aria-label'));
  async function reach(name, key) {
    for (let i = 0; i < 60 && (await focused()) !== name; ++i) await page.keyboard.press(key);
    is(page, await focused(), name, 'the focus');
  }
  await surveyed(page);
  await shows(page, '#picture-story', /^The quorum survives the loss of any zone/);
  await reach('Try 1 zone', 'Tab');
  await reach('Try 2 zones', 'ArrowRight');
  await shows(page, '.dot-card:visible', /does not survive a zone/);
  await page.keyboard.press('Enter');
  await surveyed(page);
  is(page, await focused(), 'B: 2 zones', 'the focus after the change');
  await shows(
    page,
    '#picture-story',
    /^If zone a fails, 1 of 3 members is left\. Writes need 2, so the cluster stops\. Two zones are not enough, because/,
  );
  await shows(page, '.marks li', /^Node fails ✓/, /^Zone fails ✗ [\d.]+ h$/);
  is(
    page,
    await texts(page, '.spot > button:has(.critical) span'),
    ['Zone a'],
    'places whose loss stops the cluster',
  );
  await check_first_screen(page);
  await reach('Zone b', 'Shift+Tab');
  await shows(page, '.meter', /^2 of 3 up, 2 needed/);
  await reach('Zone a', 'Shift+Tab');
  await shows(page, '.meter', /^1 of 3 up, 2 needed/);
  is(page, await texts(page, '.role'), ['down', 'down', 'no quorum'], 'the members without zone a');
}

async function own_sites(page, user) {
  await surveyed(page);
  is(
    page,
    await page
      .locator('.trips li')
      .evaluateAll(all => all.map(one => one.getAttribute('aria-label').replace(/\s/g, ' '))),
    ['dc1 – dc2: 2 ms', 'dc2 – dc3: 11 ms', 'dc1 – dc3: round trip 11 ms'],
    'the round trips',
  );
  check(
    !/zone|region|hall/i.test(await page.locator('.picture').innerText()),
    'the picture has a hall next to its site',
  );
  is(
    page,
    await texts(page, '.judgement > summary'),
    ['✓ 1 of 1 requirement met, but requests miss 99.95 %'],
    'the verdict',
  );
  await shows(page, '.rivals li', /^Try 5 members[\d.]+ min a year$/); // Without prices, a list replaces the chart.
  is(page, await page.locator('.checks li').isVisible(), false, 'the requirements of a closed verdict');
  await check_all_looks(page);
  await user.fill('.sidebar > .fields', {'Availability target': '99.999%'});
  await shows(page, '.judgement > summary', /^✗ 0 of 1 .*Not met: uptime target of 99\.999 %$/);
  await shows(page, '.tiles > .missed', /^Downtime per year✗.*99\.999 % allows 5\.3 min/);
  await page.locator('.judgement > summary').click();
  await shows(
    page,
    '.checks li:visible',
    /^✗An availability of at least 99\.999 %, missed by \d+ min a year$/,
  );
  await check_accessibility(page);
  await user.press('Go to the settings that decide this');
  is(page, await page.locator('.deciding :focus').count(), 1, 'focused settings');
}

// Bad figures are marked although nothing is required, and a new load is no difference between designs.
async function imported_values(page, user) {
  await user.paste(
    'orchestration: {clusterSize: "4", partitionCount: "4", replicationFactor: "2", image: {tag: 8.8.3}}\n',
  );
  is(
    page,
    await texts(page, '.tiles > .poor dt'),
    ['Downtime per year▲', 'Quorum loss▲', 'Tolerates▲', 'Without a zone▲'],
    'the poor figures',
  );
  await user.fill('.sidebar > .fields', {Replicas: '3'});
  await shows(page, '[data-row=cost] .change', /^\d+ USD more$/);
  await user.fill('.sidebar > .fields', {Load: '60/s'});
  is(
    page,
    await texts(page, '.tiles .change:not(:empty), .losses .was'),
    [],
    'differences to a design with another load',
  );
  await shows(page, '.pinning', /^Not compared with A \(What I have\), which has another load\./);
  await user.press('Use this load for all');
  await shows(
    page,
    '.pinning',
    /^Compared with A \(What I have\): It costs \d+ USD more\. It survives a node/,
  );
  is(
    page,
    (await tried_rows(page)).map(row => row[0]),
    ['A', 'C'],
    'the designs with the new load',
  );
}

// Here the pinned design differs in nothing but the load, so the shown one takes its place.
async function only_another_load(page, user) {
  await user.fill('.sidebar > .fields', {Load: '200/s'});
  await user.press('Use this load for all');
  await shows(page, '.pinning', /^Pinned/);
}

// A neighbour that takes long holds back neither the others nor the best changes.
async function slow_neighbour(page) {
  await surveyed(page);
  await page.evaluate(`{
    const send = send_request, held = new Promise(done => (window.release = done));
    send_request = async (name, body, signal, take) => {
      if (name === 'design' && body.includes('"regions"')) await Promise.race([held, new Promise(done => (signal.onabort = done))]);
      if (!signal.aborted) await send(name, body, signal, take);
    };
    void change_design('brokers', '5');
  }`);
  await page.locator('#design h1', {hasText: '5 members'}).waitFor();
  await page.locator('.steps li').first().waitFor();
  is(page, await point_label(page, '3 regions').count(), 0, 'points of the slow neighbour');
  await page.evaluate(() => window.release());
  await surveyed(page);
  is(page, await point_label(page, /3 regions|7 members/).count(), 2, 'points after the wait');
}

const fits = page => surveyed(page).then(() => check_first_screen(page));
const jobs = [
  ['view=start', five_members],
  ['from=etcd-three-zones', two_zones],
  [link_of(own_file('sites.yaml')), own_sites],
  ['view=start', imported_values],
  ['from=etcd-three-zones', only_another_load],
  ['from=etcd-three-zones', slow_neighbour],
  ...[
    'three-regions',
    'two-regions-failover',
    'eks',
    'management-three',
    'three-zones&brokers=4&partitions=4', // It has a finding.
    'three-zones&brokers=24&partitions=24',
  ].map(name => [`from=camunda-${name}`, fits]),
];
for (const [hash, job] of jobs) {
  const page = await open_start(browser, `${url}#${hash}`, laptop);
  page.title_of_test = job === fits ? hash : job.name;
  await job(page, user_of(page));
  await page.close();
}
await browser.close();
finish();
