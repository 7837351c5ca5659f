// The terminal, Markdown, JSON and the pages show the same board for drawn sets of designs.
import {spawnSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {resolve} from 'node:path';
import {check, check_accessibility, check_layout, finish, is, launch, open, shows, texts} from './browser.mjs';

function nines(line) {
  const {status, stdout, stderr} = spawnSync(process.env.NINES, line.split(' '), {encoding: 'utf8'});
  check([0, 4].includes(status), `nines ${line}: ${stderr}`);
  return stdout;
}

let state = Number(process.env.NINES_TEST_SEED ?? 1);
const below = count => (state = (state * 48271) % 2147483647) % count;
const one_of = list => list[below(list.length)];
function some_of(list, count) {
  const rest = [...list];
  return Array.from({length: count}, () => rest.splice(below(rest.length), 1)[0]);
}

function drawn_command() {
  const method = below(4) === 0 ? '--method simulate --replications 20' : '--method exact',
    places = ['zones=1,2,3', 'zones=1,3', 'regions=1,3'],
    names = some_of(['camunda-single-zone', 'camunda-three-zones', 'camunda-three-regions', 'etcd-three-zones', 'etcd-five-nodes'], 2 + below(2));
  return one_of([
    () => `sweep etcd-three-zones --vary ${one_of(['members=3,5', 'members=1,3,7'])} --vary ${one_of(places)} ${method}`,
    () => `sweep camunda-three-zones --load ${50 + below(250)}/s --vary ${one_of(['brokers=3,6', 'replicas=1,3', ...places])} ${method}`,
    () => `compare ${names.join(' ')} ${method}`,
    () => `run ${names.join(' ')} ${method}`,
    () => `advise --region eu-central-1 --load ${20 + below(200)}/s --uptime ${one_of(['99.9%', '99.95%'])} --write advice.yaml`,
  ])();
}

const shown_of = row => [...row.cells.map(cell => cell.text), ...['node', 'zone', 'region'].map(key => row.marks[key].text)];
const squeezed = text => text.replace(/\s+/g, ' ');

// The usual figures and the marks of a row stand on one line, and the rows keep their order.
function check_terminal(board, text, command) {
  const lines = text.split('\n').map(squeezed);
  let at = -1;
  for (const row of board.rows) {
    const all = shown_of(row),
      wanted = ' ' + [...all.slice(0, 4), ...all.slice(-3)].join(' ');
    at = lines.findIndex((line, i) => i > at && line.includes(wanted));
    check(at >= 0, `${command}: the terminal lacks${wanted}`);
    for (const further of all.slice(4, -3)) check(squeezed(text).includes(' ' + further), `${command}: the terminal lacks ${further}`);
  }
  check(squeezed(text).includes(board.headline), `${command}: the terminal lacks the headline`);
}

function check_markdown(board, text, command) {
  const [, table, ...others] = text.split(/^\| Design \| Cost.*\n.*\n/m),
    rows = table.split('\n').map(line => line.split(' | ').map(cell => cell.replace(/ \|$|\\/g, '').replace('&gt;', '>')));
  check(others.length === 0, `${command}: the Markdown has the board twice`);
  board.rows.forEach((row, i) =>
    check(rows[i].slice(1, 1 + shown_of(row).length).join() === shown_of(row).join(), `${command}: the Markdown has ${rows[i]}`),
  );
}

function check_sums(board, command) {
  const pairs = [
    ['downtime.minutes_per_year', 'downtime'],
    ['quorum_loss.cluster.per_year', 'quorum_loss'],
  ];
  for (const row of board.rows.filter(one => one.cells[1].value !== null)) {
    for (const [total, family] of pairs) {
      const value = name => row.metrics[name].value ?? 0,
        sum = value(`${family}.infrastructure`) + value(`${family}.systemic`);
      check(Math.abs(sum - value(total)) <= 1e-6 * value(total), `${command}: ${family} of ${row.name} adds up to ${sum}, not ${value(total)}`);
    }
  }
}

// The page of a sweep has fewer rows.
async function check_page(board, page) {
  const rows = await page.$$eval('.board tbody', bodies =>
    bodies.map(body => [...body.querySelectorAll('.label, .value, .outcome')].map(node => (node.querySelector('.chip') ?? node).textContent)),
  );
  is(page, rows.length >= Math.min(6, board.rows.length), true, 'the number of rows');
  for (const [label, ...cells] of rows) {
    const all = shown_of(board.rows.find(row => row.label === label)),
      usual = list => [...list.slice(0, 4), ...list.slice(-3)];
    is(page, usual(cells), usual(all), `the row ${label}`);
    if (rows.length === board.rows.length) is(page, cells, all, `the row ${label}`);
  }
}

const browser = await launch();
for (let i = 0; i < Number(process.argv[2]); ++i) {
  const command = drawn_command(),
    text = nines(`${command} -o ${i}.json -o ${i}.md -o ${i}.html`),
    {board} = JSON.parse(readFileSync(`${i}.json`, 'utf8')),
    page = await open(browser, resolve(`${i}.html`));
  page.title_of_test = command;
  check(board.rows.length > 1, `${command}: the board has ${board.rows.length} rows`);
  check_terminal(board, text, command);
  check_markdown(board, readFileSync(`${i}.md`, 'utf8'), command);
  check_sums(board, command);
  await check_page(board, page);
  await page.context().close();
}

const members = nines('sweep etcd-three-zones --vary members=3,5,7 --vary zones=1,2,3 --method exact').trimEnd().split('\n');
check(members.every(line => [...line].length <= 80), `the sweep does not fit a terminal:\n${members.join('\n')}`);
check(/With 5 members instead of 3, the design costs \d+ USD more per month\. It loses quorum less often \(every 29 years instead of every 12 years\)/.test(members.join(' ')), 'the sweep does not say what five members buy');

const first_screens = {
  sweep: 'sweep camunda-three-zones --load 150/s --vary zones=1,2,3 --vary machine=m6i.large,m6i.xlarge,m6i.2xlarge',
  comparison: 'compare camunda-single-zone camunda-three-zones camunda-three-regions --method exact',
  advice: 'advise --region eu-central-1 --load 200/s --rto 4h --rpo 1h --write advice.yaml',
};
for (const [kind, command] of Object.entries(first_screens)) {
  nines(`${command} -o ${kind}.html`);
  for (const theme of ['light', 'dark']) {
    const page = await open(browser, resolve(`${kind}.html`), {theme});
    await page.setViewportSize({width: 1366, height: 768});
    const table = await page.locator('.board table').boundingBox(),
      room = await page.locator('.board').boundingBox();
    check(table.y + table.height <= 768, `${page.title_of_test}: the board ends at ${table.y + table.height} pixels`);
    check(table.width <= room.width + 1, `${page.title_of_test}: the board is too wide`);
    check((await texts(page, '.board tbody .chip')).every(text => /^[✓▲✗] \S/.test(text)), `${page.title_of_test}: a mark lacks its symbol`);
    for (const name of [/^It survives the loss of a zone/, /^It does not survive the loss of a zone/])
      check((await page.getByRole('img', {name}).count()) > 0, `${page.title_of_test}: a screen reader finds no mark ${name}`);
    await shows(page, '.board .step', /USD more than .*It survives a zone/);
    if (kind !== 'sweep') is(page, await page.locator('.sheet').first().locator('.board').count(), 1, 'boards on page 1');
    await check_layout(page);
    await check_accessibility(page);
    await page.context().close();
  }
}
await browser.close();
finish();
