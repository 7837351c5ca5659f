// Four jobs, each by mouse and by keyboard and without typing YAML. Their figures must be those of the command line.
// node serve_forms.mjs FOLDER [JOB...]
/* global found, kept */
import {spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {check, check_accessibility, check_layout, finish, is, launch, shows, texts} from './browser.mjs';
import {hands_of} from './hands.mjs';
import {is_file, open_start, proposed, saved_file, start_server} from './served.mjs';

const [folder, ...chosen] = process.argv.slice(2),
  browser = await launch(),
  url = await start_server(),
  own_file = name => new URL(`own/${name}`, import.meta.url).pathname,
  sidebar = '.sidebar > .fields';

// The second user needs the same outputs.
const outputs = new Map();
function nines(...words) {
  const line = words.join(' ');
  if (!outputs.has(line)) outputs.set(line, spawnSync(process.env.NINES, words, {cwd: folder, encoding: 'utf8', maxBuffer: 1 << 26}));
  const {stdout, stderr} = outputs.get(line);
  check(stdout !== '', `nines ${line}: ${stderr}`);
  return stdout;
}

// In nines.html, sampled figures agree only within their intervals.
async function has_figures_of(page, scenario, ...settings) {
  const printed = JSON.parse(nines('run', scenario, '--method', 'auto', '--format', 'json', ...settings.flatMap(one => ['--set', one]))).metrics,
    shown = await page.evaluate(() => found.run.metrics);
  for (const name of ['cost.month', 'uptime.all', 'quorum_loss.per_year', 'throughput.healthy', 'latency.p99', 'loss.node.seconds']) {
    const {value, low, high} = printed[name],
      own = shown[name].value,
      is_within = is_file && low !== null && high !== null && low <= own && own <= high;
    check(Math.abs(own - value) <= 1e-9 * Math.abs(value) || is_within, `${page.title_of_test}: ${name} is ${own}, and ${value} on the command line`);
  }
  const cost = Math.round(printed['cost.month'].value).toLocaleString('en');
  await shows(page, '.tiles .value', new RegExp(`${cost} [A-Z]{3}$`));
}

async function looks_right(page) {
  await page.locator('#work:empty').waitFor({state: 'attached', timeout: 0}); // On a phone, the progress is a bar on top of the page.
  await page.evaluate(() => scrollTo(0, 0)); // Otherwise text may lie under the tabs.
  await check_layout(page);
  await check_accessibility(page);
  const values = await page.locator('input[type=text]:visible').evaluateAll(all => all.map(one => one.value));
  is(page, values.filter(value => /^[{[]/.test(value)), [], 'fields with YAML');
}

async function paper_of(page, view) {
  const paper = Object.assign(page.frameLocator(`#${view} iframe`), {title_of_test: page.title_of_test});
  await paper.locator('#paper h1').waitFor();
  return paper;
}

const findings = page => texts(page, '#findings h3'),
  finding = (page, title) => page.locator('.finding', {hasText: title}),
  apply_fix = (page, user, title) => user.activate(finding(page, title).getByRole('button', {name: /^Apply/})),
  first_sheet = part => `#paper .sheet:nth-of-type(2) ${part}`;

async function edits_of(page, user) {
  await user.tab('Take it away');
  await page.getByRole('button', {name: 'Save the list'}).waitFor();
  return texts(page, '.edits .own code');
}

async function azure(page, user) {
  await user.press('In a cloud');
  await user.fill('#advise', {Cloud: 'Azure'});
  is(page, await page.locator('#advice-region').inputValue(), 'germanywestcentral', "Azure's region in the city of the earlier one");
  await user.fill('#advise', {Region: 'Paris (francecentral)'});
  await user.fill('#advise', {Region: 'Frankfurt (germanywestcentral)', Load: '300k/day', 'Growth in a year': '60%', 'Tasks per instance': '10', 'Budget a month': '6000EUR'});
  await looks_right(page);
  await user.press('Get advice');
  await shows(await paper_of(page, 'advise'), first_sheet('.title'), /in Frankfurt \(germanywestcentral\) on Azure/);
  await user.press('Change this design further');
  const needs = '--region germanywestcentral --load 300k/day --tasks 10 --growth 60% --budget 6000EUR --uptime 99.95% --whole';
  nines('advise', '--profile', await page.locator('#advice-profile').inputValue(), ...needs.split(' '), '--write', 'azure.yaml');
  await has_figures_of(page, 'azure.yaml');

  await user.fill('.sidebar', {'Start from': await page.locator('#library [value=camunda-aks]').textContent()});
  is(page, await page.locator('#design-cloud').inputValue(), 'azure', 'the cloud of the design');
  await user.fill(sidebar, {Region: 'Frankfurt (germanywestcentral)'});
  await has_figures_of(page, 'camunda-aks', 'region=germanywestcentral');
  await user.fill('#design', {'Name of this design': 'Mine'});
  await user.activate(page.locator('.settings summary'));
  await looks_right(page);
  await user.tab('Compare');
  await shows(await paper_of(page, 'compare'), first_sheet('.title'), /^Comparison of 2 designs .* on Azure$/);
}

async function sites(page, user) {
  const near = 'Round trip munich to augsburg';
  await user.press('On-premises');
  await user.fill('#advise', {'Data centres': 'munich, augsburg, dublin', [near]: '32ms', 'Round trip munich to dublin': '32ms'});
  await user.fill('#advise', {'vCPUs of a machine': '16', 'Memory of a machine': '64GiB', 'Price of a machine': '300 EUR'});
  await user.press('Get advice');
  await shows(page, '[id="advice-rtt:augsburg,dublin-about"]', /^Expected a time such as 4ms/);
  await user.fill('#advise', {'Round trip augsburg to dublin': '30ms', Load: '400k/day', 'Tasks per instance': '8', 'Data loss (RPO)': '0s', 'Time to recover (RTO)': '15min'});
  await looks_right(page);
  await user.press('Get advice');
  const paper = await paper_of(page, 'advise');
  await shows(paper, first_sheet('.required'), /munich to augsburg 32 ms.*munich to dublin 32 ms.*augsburg to dublin 30 ms/);
  await shows(paper, '#paper .distances', /munich ↔ augsburg: 32 ms/);
  await user.press('Change this design further');
  writeFileSync(
    `${folder}/needs.yaml`,
    `kind: Requirements\nprofile: ${await page.locator('#advice-profile').inputValue()}\nsites: [munich, augsburg, dublin]
round-trips: [{between: [munich, augsburg], rtt: 32ms}, {between: [munich, dublin], rtt: 32ms}, {between: [augsburg, dublin], rtt: 30ms}]
machines: {server: {cores: 16, memory: 64GiB, price: 300 EUR/month}}\nload: 400k/day\ntasks: 8\nrpo: 0s\nrto: 15min\nuptime: 99.95%\n`,
  );
  nines('advise', 'needs.yaml', '--whole', '--write', 'sites.yaml');
  await has_figures_of(page, 'sites.yaml');

  // A second candidate, then a distance and a price that are true for both.
  await user.fill(sidebar, {Backups: 'Every 6 h'});
  await user.fill('#design', {'Name of this design': 'More backups'});
  const trip = page.locator('[id="design-rtt:augsburg,munich"]');
  await user.fill(sidebar, {[await trip.evaluate(one => one.labels[0].textContent)]: '2ms'});
  await shows(page, '.assumptions summary', /the price of load balancers \(\d\d % of the bill\)/);
  await user.activate(page.locator('.assumptions summary'));
  await user.fill('.assumptions', {'Price (load-balancer)': '40 EUR'});
  is(page, await texts(page, '.assumptions summary:has-text("load balancers")'), [], 'the price that was replaced');
  await looks_right(page);
  await user.tab('Compare');
  await shows(await paper_of(page, 'compare'), first_sheet('.required'), /munich to augsburg 2(\.0)? ms/);
  is(page, (await texts(page, '.compared .board .label')).sort(), ['Advice', 'More backups'], 'the candidates');
  await user.press('Open: Advice');
  is(page, await trip.inputValue(), '2ms', 'the distance of the other candidate');
  const distances = readFileSync(`${folder}/sites.yaml`, 'utf8').match(/\{between: .*\}/g).map(one => (/munich, augsburg/.test(one) ? one.replace('32ms', '2ms') : one));
  await has_figures_of(page, 'sites.yaml', `topology.distances=[${distances}]`, 'costs.servicePrices.load-balancer.price=40 EUR');
  await user.tab('Advise');
  is(page, await page.getByLabel(near).first().inputValue(), '2ms', 'the distance in the requirements');
  await shows(page, '#advise p.errors:visible', /for earlier requirements/);
}

async function import_file(page, user, name) {
  await user.paste(readFileSync(own_file(name), 'utf8'));
  writeFileSync(`${folder}/${name}`, nines('import', own_file(name)));
  await has_figures_of(page, name);
  const parts = ['#findings', '.tiles', '.picture', '.cost-chart'],
    boxes_of = () => Promise.all(parts.map(part => page.locator(part).first().boundingBox())),
    boxes = await boxes_of();
  is(page, parts.filter((_, i) => boxes[i].y < 0 || boxes[i].y + boxes[i].height > 768), [], 'parts outside the first screen');
  check(boxes[0].y < boxes[1].y && boxes[0].x < boxes[1].x, `${page.title_of_test}: the findings are not first`);
  is(page, await page.locator('.finding > details[open]').count(), 1, 'open explanations');
  await user.activate(page.locator('.finding summary').last());
  is(page, await page.locator('.finding > details[open]').count(), 2, 'open explanations after asking why');

  await page.setViewportSize({width: 390, height: 800});
  await page.locator('.summary #findings').waitFor();
  const [all, tile] = await boxes_of();
  check(all.y + all.height <= tile.y, `${page.title_of_test}: the findings are not first on a phone`);
  await looks_right(page);
  await page.setViewportSize({width: 1366, height: 768});
  await page.locator('.sidebar #findings').waitFor();
}

async function strimzi(page, user) {
  await import_file(page, user, 'strimzi_strict.yaml');
  is(page, await findings(page), ['One stopped broker causes an outage', 'Losing a zone stops the cluster', 'The files show no backup'], 'the findings');
  await looks_right(page);
  await apply_fix(page, user, 'One stopped broker');
  await shows(page, '.finding', /Use a third zone/);
  await user.activate(finding(page, 'Use a third zone').getByRole('button', {name: 'Set it yourself'}));
  await looks_right(page);
  await user.fill('#findings', {'Zones in each': '3'});
  is(page, await findings(page), ['The files show no backup'], 'the findings that are left');
  await has_figures_of(page, 'strimzi_strict.yaml', 'min.insync.replicas=2', 'cluster.spread=zone');
  const [minimum, spread, ...rest] = await edits_of(page, user);
  is(page, [minimum, rest], ['spec.kafka.config.min.insync.replicas: 3 → 2', []], 'the edits');
  check(/^spec.template.pod.topologySpreadConstraints: add .*topology.kubernetes.io\/zone/.test(spread), `the edit of the spread is ${spread}`);
  await shows(page, '.edits small', /^In Kafka orders, line 20\./, /^In KafkaNodePool broker\./);
  await looks_right(page);
}

async function values(page, user) {
  const name = 'values_two_replicas.yaml',
    others = ['The files show no backup', 'The secondary storage has only one node'];
  await import_file(page, user, name);
  is(page, await findings(page), ['One stopped broker causes an outage', 'Losing a zone stops the cluster', ...others], 'the findings');
  await looks_right(page);
  await proposed(page);
  const best = page.locator('.steps li', {hasText: 'Keep three replicas'});
  await shows(page, '.steps .changes', /^Zones: 2 → 3, Replicas: 2 → 3, Spread: by node → by zone$/);
  await user.activate(best.getByRole('button'));
  is(page, await findings(page), [others[0], 'It uses 3 zones, but the loss of one can stop it', others[1]], 'the findings after three replicas');
  await shows(page, '.finding', /stops 2 of 4 partitions.*Brokers: 4 → 6, Partitions: 4 → 6/);
  for (const title of ['It uses 3 zones', ...others]) await apply_fix(page, user, title);
  await shows(page, '#findings h2', /No findings left/);
  const sized = ['replication=3', 'spread=zone', 'brokers=6', 'partitions=6', 'components.secondaryStorage.replicas=3'].map(one => `cluster.${one}`);
  await has_figures_of(page, name, ...sized, 'operations.backup.every=24h');

  // The list survives saving and opening.
  const work = await saved_file(page, folder, () => user.press('Save all'));
  await page.locator('input[type=file]').setInputFiles(work);
  await page.waitForFunction(() => kept.shown.recipe.changes.length === 0);
  const edits = ['clusterSize: "4" → "6"', 'partitionCount: "4" → "6"', 'replicationFactor: "2" → "3"'].map(one => `orchestration.${one}`);
  is(page, await edits_of(page, user), [...edits, 'elasticsearch.master.replicaCount: 1 → 3'], 'the edits');
  await shows(page, '.edits .others li', /^Spread: by node → by zone.*pinned to a zone/, /^Backup interval: none → 24h/);
  const list = readFileSync(await saved_file(page, folder, () => user.press('Save the list')), 'utf8');
  check(list.includes('line 5: orchestration.replicationFactor: "2" → "3"'), `the saved list is ${list}`);
  await looks_right(page);
}

for (const job of [azure, sites, strimzi, values].filter(one => chosen.length === 0 || chosen.includes(one.name)))
  for (const [kind, theme] of [['mouse', 'light'], ['keyboard', 'dark']]) {
    const page = Object.assign(await open_start(browser, url, {width: 1366, height: 768, theme}), {title_of_test: `${job.name} by ${kind}`});
    await job(page, hands_of(page, kind));
    await page.close();
  }
await browser.close();
finish();
