// Texts, mistakes and cancelled requests on the page of `nines serve`: node serve_edits.mjs FOLDER.
/* global announce, keep, kept */
import {readFileSync} from 'node:fs';
import {check, check_accessibility, check_layout, finish, is, launch, shows, texts} from './browser.mjs';
import {loss_rows, open_served, reloaded, saved_file, settled, start_server, tiles, tried_rows, view_tab, work_stopped} from './served.mjs';

const browser = await launch(),
  page = await open_served(browser, await start_server(), {motion: 'no-preference'}),
  button = name => page.getByRole('button', {name, exact: true}),
  field = name => page.locator('#design .sidebar > :is(.start, .fields)').getByLabel(name, {exact: true}),
  done = async action => action.then(() => settled(page));
const set = (name, value) => field(name).fill(value).then(() => field(name).press('Enter'));

const has_loss = async pattern => {
  const rows = await loss_rows(page);
  check(rows.some(row => pattern.test(row)), `no loss is ${pattern}: ${rows.join(' | ')}`);
};

// The first screen says what a design gains or gives up in safety.
const first = await tiles(page);
await done(field('Backups').selectOption('1h'));
await shows(page, '.losses .was.good', /^was all, no backup$/);
await has_loss(/^region destroyed .* up to 6\d min$/);
await shows(page, '.pinning', /loses up to 6\d min of data if a region is destroyed \(instead of all of it\)/);
await field('Backups').selectOption('none');
await done(set('Zones in each', '1'));
await shows(page, '#design .losses tr:has(.was.bad)', /^zone.*all for [\d.]+ h.*was \d+ % for [\d.]+ s/);
await shows(page, '.pinning', /does not survive a zone/);
await shows(page, '.marks li', /^Zone fails ✗ [\d.]+ h$/);
await shows(page, '.tried .is-tried', /1 zone.*✓ [\d.]+ s✗ [\d.]+ h✗ [\d.]+ h/);
await done(set('Zones in each', '3'));

// A new request cancels the previous one, and so does the button.
await set('Partitions', '20000');
await button('Cancel').waitFor();
await Promise.all([work_stopped(page), set('Partitions', '2')]);
await settled(page);
await shows(page, '#design h1', /2 partitions/);
await set('Partitions', '20000');
await done(button('Cancel').click());
is(page, await field('Partitions').inputValue(), '2', 'the field after Cancel');

// A mistake is shown at its field, and the design stays.
await done(set('Load', 'plenty'));
await shows(page, '#design-load-about', /Expected a rate .* not 'plenty'/);
is(page, await field('Load').inputValue(), '100/s', 'the load after a mistake');

// The view that saves the design has its verdict too.
await done(set('Load', '5000/s'));
await shows(page, '#take .verdict', /^✗.*too small/);
await done(set('Load', '100/s'));
await done(button('Forget the others').click());

// Going back restores the values that moved with a field, and adds no point.
await done(set('Regions', '2'));
is(page, await field('Brokers').inputValue(), '4', 'brokers in two regions');
await shows(page, '#design-brokers-about', /Changed too, from 3/);
is(page, await texts(page, '#design-regions-about'), [''], 'the note at the changed field');
await done(set('Regions', '1'));
is(page, [await field('Brokers').inputValue(), (await tried_rows(page)).length], ['3', 3], 'brokers and designs');

// The pin moves, and a point of the chart opens its design.
await done(button('Pin this design').click());
await done(page.locator('.plot .label', {hasText: /^A/}).click());
is(page, await tiles(page), first, 'the first design');
await shows(page, '.pinning', /2 partitions/);
await done(button('Forget the others').click());
is(page, (await tried_rows(page)).length, 2, 'designs that are kept');

// Other products have their own nouns, and several clusters have no fields.
await done(field('Start from').selectOption('etcd-three-zones'));
is(page, await field('Members').inputValue(), '3', 'members of etcd');
await done(field('Start from').selectOption('camunda-management-three'));
await shows(page, '#design .sidebar .hint:visible', /several clusters/);
await page.evaluate(() => scrollTo(0, 0)); // Otherwise text may lie under the tabs.
await check_layout(page);

// Pasted values are imported, and the browser keeps none of their secrets. Nothing is expected of them, and they do not spread the brokers.
await button('Paste…').click();
await page.locator('dialog textarea').fill('orchestration:\n  clusterSize: "3"\n  env: [{name: PASSWORD, value: hunter2}]\n');
await check_accessibility(page);
await done(button('Open').click());
await shows(page, '#design h1', /3 brokers in 2 zones/);
await shows(page, '#design .verdict.undecided', /^[^✓✗?]+$/);
await has_loss(/^zone [\d.]+ years ✗ all for [\d.]+ h /);
await shows(page, '.tiles .note', /10 needed \(assumed\)/);
check(!(await page.evaluate(() => JSON.stringify(sessionStorage))).includes('hunter2'), 'the browser keeps a secret');

// Errors of the text are at their lines, an edit survives a reload, and markup stays text.
const markup = `<img src=x onerror=alert(1)></script><b id=planted>&amp;`,
  editor = page.locator('#take textarea');
const scenario = more => `apiVersion: nines/v1
kind: Scenario
metadata: {name: marked, question: "${markup}"}
topology:
  regions: [{name: here, zones: [a, b, c]}]
  nodePools: {members: {zones: here/*, nodes: 3}}
cluster: {profile: etcd-3.6, brokers: 3, replication: 3}
${more}`;
await view_tab(page, 'Take it away').click();
await editor.fill(scenario(`"${markup}": 1`));
await reloaded(page);
await done(button('Apply').click());
is(page, await page.locator('#take .gutter div').evaluateAll(all => all.flatMap((line, i) => (line.className === 'wrong' ? [i + 1] : []))), [8], 'marked lines');
await shows(page, '#take .errors p', /Unknown key '<img src=x/);
await button('Line 8').click();
is(page, await editor.evaluate(area => area.value.slice(area.selectionStart, area.selectionEnd)), `"${markup}": 1`, 'the selected line');
await editor.fill(scenario(''));
await done(editor.press('Control+Enter'));
is(page, await texts(page, '#take .errors p'), [], 'errors after the correction');
is(page, await texts(page, '.whole-answer .hint'), [`marked: ${markup}`], 'the question');
is(page, readFileSync(await saved_file(page, process.argv[2], () => button('Save the scenario').click()), 'utf8'), scenario(''), 'the saved text');
await view_tab(page, 'Design').click();
await done(set('Load', markup));
await shows(page, '#design-load-about', /<img src=x/);
await view_tab(page, 'Advise').click();
// The regions are a list, so only saved work can name another one.
await page.evaluate(region => keep({requirements: {...kept.requirements, cloud: '', region}}) ?? announce('required'), markup);
await shows(page, '#advice-region option', /<img src=x/);
await done(button('Get advice').click());
await shows(page, '#advice-region-about', /<img src=x/);

// The film plays by itself, and pauses when it is out of sight.
await view_tab(page, 'Break it').click();
await button('Link a – b').click();
const play = page.frameLocator('#break iframe').locator('#play');
await play.filter({hasText: 'Pause'}).waitFor();
await view_tab(page, 'Design').click();
is(page, await play.textContent(), 'Play', 'the hidden film');
for (const frame of page.frames()) is(page, await frame.locator('img, #planted').count(), 0, 'elements from the markup');

await browser.close();
finish();
