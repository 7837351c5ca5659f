// Saved work, files, links and the search for settings: node serve_work.mjs FOLDER. The folder takes the saved files.
import {spawnSync} from 'node:child_process';
import {existsSync, readdirSync, readFileSync} from 'node:fs';
import {check, finish, is, launch, shows, texts} from './browser.mjs';
import {open_start, saved_file, settled, start_server, tiles, user_of} from './served.mjs';

const folder = process.argv[2],
  browser = await launch(),
  url = await start_server(),
  secret = 'hunter2',
  values = `# ${secret}\norchestration:\n  clusterSize: "3"\n  env: [{name: PASSWORD, value: ${secret}}]\n`;

// The page tells of the end of each attempt.
async function give(page, act) {
  await page.evaluate("window.given = new Promise(done => when('answered', ({origin}) => origin === 'file' && done())), 0");
  await act();
  await page.evaluate(() => window.given);
  await settled(page);
}
const as_file = (content, i) => ({name: `file-${i}.yaml`, mimeType: 'text/plain', buffer: Buffer.from(content)});
const choose = (page, ...contents) => give(page, () => page.locator('input[type=file]').setInputFiles(contents.map(as_file)));
function drop_in_page(text) {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], 'dropped'));
  document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true}));
}
const asks_before_closing = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', {cancelable: true})));
const saved_work = async page => readFileSync(await saved_file(page, folder, () => user_of(page).press('Save all')), 'utf8');
async function figures(page) {
  await user_of(page).tab('Compare');
  await page.locator('.compared .board table').waitFor();
  return texts(page, '.compared table, .tiles, .assumptions summary, .pinning, #design .losses');
}

const page = await open_start(browser, url),
  user = user_of(page);
is(page, await asks_before_closing(page), false, 'the question without any work');
await choose(page, Buffer.from('\ufeff' + values, 'utf16le'), 'orchestration:\n  partitionCount: "2"\n');
await shows(page, '#design h1:visible', /3 brokers.*2 partitions/);

// Any key can be found, has its help, and shows its own errors.
await page.locator('.settings summary').click();
await page.getByLabel('Find any setting').fill('election timeout');
await user.fill('.settings', {'Raft election timeout': 'soon'});
await shows(page, '.settings .field:has(.errors p)', /^Raft election timeout.*Expected a duration.*leader/);
await user.fill('.settings', {'Raft election timeout': '9s'});
await user.fill('#design', {'Name of this design': '<b>Patient</b>'});
await user.tab('Advise');
await user.fill('#advise', {'Growth in a year': '40%'});
const before = await figures(page);
is(page, await texts(page, '.compared .board .label'), ['What I have', '<b>Patient</b>'], 'the candidates');
is(page, await asks_before_closing(page), true, 'the question before saving');
const work = await saved_work(page);
is(page, await asks_before_closing(page), false, 'the question after saving');

const [cost, downtime] = await tiles(page),
  input = JSON.parse(work).designs[1].scenario,
  printed = spawnSync(process.env.NINES, ['run', '-', '--method', 'auto'], {input, encoding: 'utf8'}).stdout;
check(printed.includes(cost) && printed.includes(downtime), `nines run does not print ${cost} and ${downtime}: ${printed}`);

const paper = readFileSync(await saved_file(page, folder, () => user.press('Save the paper')), 'utf8');
await user.tab('Take it away');
await user.press('Copy the link');
const link = await page.getByLabel('The link').inputValue();
for (const [name, text] of Object.entries({work, paper, link})) check(!text.includes(secret), `the ${name} has the secret`);

// Another tab gets the same from the dropped file.
const other = await open_start(browser, url);
await give(other, () => other.evaluate(drop_in_page, work));
is(other, await figures(other), before, 'the figures of the opened work');
is(other, await saved_work(other), work, 'the work, saved again');

// No damaged or foreign file changes anything.
const with_design = change => JSON.stringify({...JSON.parse(work), designs: JSON.parse(work).designs.map((one, i) => (i ? {...one, ...change} : one))});
const bad_files = [
  ...[0, 0.001, 0.1, 0.5, 0.99].map(share => work.slice(0, share * work.length)),
  ...['requirements', 'designs'].flatMap(key => [null, 7, 'text', [null]].map(value => JSON.stringify({...JSON.parse(work), [key]: value}))),
  ...[{scenario: 'kind: Scenario'}, {scenario: 7}, {name: {}}, {letter: 'A'}, {imported: {notes: 1}}].map(with_design),
  work.replace('workbench/1', 'workbench/2'),
  '{"name": "something else"}',
  'kind: Requirements\nlode: 5/s\n',
  Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0xff, 0xfe]),
];
for (const content of bad_files) {
  await choose(other, content);
  check((await texts(other, '#refusal p')).length >= 2, `there is no message for ${String(content).slice(-200)}`);
}
is(other, await saved_work(other), work, 'the work after bad files');

// Unsaved work is replaced only with consent. Playwright declines.
await user_of(other).fill('#compare', {'Name of design B': 'What I have'});
is(other, await texts(other, '.compared .board .label'), ['What I have', 'What I have 2'], 'a name that is taken');
await choose(other, work);
await shows(other, '#refusal p', /kept your unsaved work/);

// The link has the whole design, and requirements are advised.
const guest = await open_start(browser, url + link.slice(link.indexOf('#')));
is(guest, await tiles(guest), await tiles(page), 'the design of the link');
await user_of(guest).paste('kind: Requirements\nprofile: etcd-3.6\nuptime: 99%\nsites: {berlin: {halls: 3}}\nmachines: {m: {cores: 8, memory: 32GiB, price: 200 EUR/month}}\n');
await guest.frameLocator('#advise iframe').locator('#paper h1', {hasText: /^Recommended/}).waitFor();
await shows(guest, '#take h1', /^etcd-3.6.*berlin/);
const advised = await saved_file(guest, folder, () => user_of(guest).press('Save the scenario'));
is(guest, await guest.locator('#take textarea').inputValue(), readFileSync(advised, 'utf8'), 'the design under "Take it away"');

// Work that a release saved opens and saves again without loss. A release's link gives the scenario that it contains.
const released = new URL('../released/', import.meta.url),
  files_of_releases = name => readdirSync(released).map(one => new URL(`${one}/${name}`, released)).filter(existsSync).map(file => readFileSync(file, 'utf8')),
  inputs = ({letter, name, scenario, imported}) => [letter, name, scenario, imported],
  old_works = files_of_releases('work.json'),
  old_links = files_of_releases('links.txt').flatMap(text => text.match(/^#scenario=.*/gm) ?? []);
check(old_works.length > 0 && old_links.length > 0, 'no release has saved work and a link');
for (const text of old_works) {
  const later = await open_start(browser, url);
  await choose(later, text);
  const [old, saved] = [text, await saved_work(later)].map(one => JSON.parse(one)),
    lost = Object.entries(old.requirements).filter(([name, value]) => value !== '' && saved.requirements[name] !== value);
  is(later, [saved.designs.map(inputs), saved.shown, lost], [old.designs.map(inputs), old.shown, []], 'the work of a release');
}
for (const hash of old_links) {
  const later = await open_start(browser, url + hash);
  await user_of(later).tab('Take it away');
  is(later, await later.locator('#take textarea').inputValue(), new URLSearchParams(hash.slice(1)).get('scenario'), 'the link of a release');
}

await browser.close();
finish();
