// The reasons in `nines serve`, its proposals, its letters and its address: node serve_steps.mjs.
import {readFileSync} from 'node:fs';
import {check, check_accessibility, check_layout, finish, is, launch, shows, texts} from './browser.mjs';
import {is_file, open_served, proposed, reloaded, settled, start_server, tiles, tried_rows, view_tab} from './served.mjs';

const browser = await launch(),
  url = await start_server(),
  [home] = url.split('?'),
  page = await open_served(browser, url, {width: 1366, height: 768}),
  button = name => page.getByRole('button', {name, exact: true}),
  field = name => page.locator('#design .sidebar > :is(.start, .fields)').getByLabel(name, {exact: true}),
  done = async action => action.then(() => settled(page)),
  set = (name, value) => done(field(name).fill(value).then(() => field(name).press('Enter')));
const letters = () => tried_rows(page);

// The reasons add up to the answer. serve_overview.mjs checks the first screen.
await proposed(page);
await shows(page, '.causes li', /operator errors[\d.]+ min/);
const first = await tiles(page),
  billed = (await texts(page, '.costs .value')).reduce((sum, text) => sum + parseInt(text), 0);
check(Math.abs(billed - parseInt(first[0])) <= 2, `the bill has ${billed} USD, and the scorecard ${first[0]}`);
is(page, await page.locator('#library optgroup[label="Camunda: platforms"] [value=camunda-eks]').textContent(), 'Amazon EKS', 'a title in its group');

// A click applies a change. Back undoes it, also after a reload.
is(page, page.url(), `${home}#from=camunda-three-zones`, 'the address');
await done(page.getByRole('button', {name: /^Apply: back up the data/}).click());
is(page, await field('Recovery plan').inputValue(), 'cold', 'the proposed plan');
await shows(page, '[data-row=availability] .better', /^Better: \d+ min less$/);
const [link, improved] = [page.url(), await tiles(page)];
await done(page.goBack());
is(page, await tiles(page), first, 'the design after Back');
await done(page.goForward());
await reloaded(page);
is(page, [page.url(), await tiles(page)], [link, improved], 'the design after Forward and a reload');
await done(view_tab(page, 'Break it').click());
await done(page.goBack());
is(page, await texts(page, '[role=tab][aria-selected=true]'), ['Design'], 'the view after Back');
await done(page.goBack({waitUntil: 'commit'}));
is(page, await tiles(page), first, 'the design from before the reload');

// A design keeps its letter, although a cheaper one is added. Those with another load do not compete.
await set('Zones in each', '1');
await set('Zones in each', '3');
await set('Load', '50/s');
await set('Load', '100/s');
await set('Brokers', '6');
await shows(page, '.idle', /1 of the 6 brokers holds no replica/);
await done(button('Use 6 partitions').click());
is(page, await page.locator('.idle').count(), 0, 'notes on idle brokers');
is(page, await letters(), ['A camunda-three-zones', 'B backups every 24h, cold standby', 'C 1 zone', 'E 6 brokers', 'F 6 brokers, 6 partitions'], 'letters');
is(page, (await texts(page, '.plot .point:not(.neighbour) .label')).map(text => text[0]).sort(), [...'ABCEF'], 'letters in the chart');
await shows(page, '.apart li', /^D50\/s has another load$/);
await page.evaluate(() => scrollTo(0, 0));
await check_layout(page);
await done(button('Forget the others').click());
is(page, await letters(), ['A camunda-three-zones', 'F 6 brokers, 6 partitions'], 'letters of the designs that are kept');

// Another product is compared with its own first design.
await done(field('Start from').selectOption('etcd-three-zones'));
await shows(page, '.pinning', /^Pinned/);

// Nothing of a pasted file is in the address, and Back still works.
await button('Paste…').click();
await page.locator('dialog textarea').fill('orchestration:\n  clusterSize: "3"\n  env: [{name: PASSWORD, value: hunter2}]\n');
await done(button('Open').click());
await shows(page, '.remarks details[open] p', /may all run in one zone/);
await set('Partitions', '2');
await shows(page, '.remarks details p', /may all run in one zone/);
await shows(page, '.assumptions summary', /us-east-1, 6 nodes, the machine m6i/);
const own = page.url();
check(/^#own=\w{1,7}$/.test(own.slice(home.length)), `the address of pasted values is ${own}`);
check(!(await page.evaluate(() => JSON.stringify(sessionStorage))).includes('hunter2'), 'the browser keeps a secret');
await done(page.goBack());
is(page, await field('Partitions').inputValue(), '3', 'the pasted design after Back');

// A link can be pasted too. A reload keeps a change that is not answered yet.
await button('Paste…').click();
await page.locator('dialog textarea').fill(await page.evaluate(hash => link_to(read_address(hash).recipe), new URL(link).hash));
await done(button('Open').click());
is(page, [page.url(), await tiles(page)], [link, improved], 'the design of a pasted link');
await Promise.all([page.waitForEvent('framenavigated'), page.evaluate(() => void (change_design('brokers', '9'), location.reload()))]);
await settled(page);
is(page, await field('Brokers').inputValue(), '9', 'the change during a reload');

// Somebody else opens the link. A server asks for the token.
const guest = Object.assign(await browser.newPage({viewport: {width: 400, height: 768}}), {title_of_test: 'a link without the token'}),
  enter = address => guest.getByLabel('Address from the terminal').fill(address).then(() => guest.keyboard.press('Enter'));
guest.setDefaultTimeout(240_000);
const response = await guest.goto(link);
if (!is_file) {
  is(guest, response.status(), 403, 'the status');
  await check_layout(guest);
  await check_accessibility(guest);
  await enter(`${home}?token=0123`);
  await guest.getByText('That token is wrong').waitFor();
  await enter(url);
}
await settled(guest);
is(guest, [guest.url(), await tiles(guest)], [link, improved], 'the shared design');

// A link that cannot be opened says so, as text, and the design stays.
for (const [address, words] of [[own, /does not contain its design/], [`${home}#from=etcd-three-zones&brokers=<img src=x>`, /cannot be opened.*<img src=x>/]]) {
  await guest.goto(address);
  await settled(guest);
  await shows(guest, '#notice p', words);
  is(guest, [guest.url(), await guest.locator('img').count()], [link, 0], 'the address and the images after a wrong link');
}

// The links of a release still open. Otherwise the address would return to the last design.
for (const hash of readFileSync(new URL('../released/1c55d5ee/links.txt', import.meta.url), 'utf8').trim().split('\n')) {
  await guest.goto(home + hash);
  await settled(guest);
  is(guest, [guest.url(), await texts(guest, '#notice p')], [home + hash, []], 'a released link');
}

await browser.close();
finish();
