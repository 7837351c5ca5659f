// A meeting with `nines serve`, once by mouse and once by keyboard: node serve.mjs FOLDER. The folder takes the saved files.
import {spawnSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {check, check_accessibility, check_keyboard, check_layout, finish, is, launch, shows, texts} from './browser.mjs';
import {hands_of} from './hands.mjs';
import {loss_rows, open_served, proposed, reloaded, saved_file, settled, start_server, tiles, tried_rows, view_tab} from './served.mjs';

const folder = process.argv[2],
  url = await start_server(),
  browser = await launch();
const button = (page, name) => page.getByRole('button', {name, exact: true});

const by_mouse = page => ({
  kind: 'mouse',
  press: control => control.click(),
  open_view: name => view_tab(page, name).click(),
  more_brokers: () => button(page, 'More brokers').click(),
  async type(field, text) {
    await field.click({clickCount: 3});
    await page.keyboard.type(text);
  },
});

// It uses no pointer, and sets no focus by itself.
function by_keyboard(page) {
  async function reach(control) {
    const element = await control.elementHandle();
    for (let i = 0; i < 150; ++i) {
      // Node.DOCUMENT_POSITION_PRECEDING
      const key = await element.evaluate(one => one !== document.activeElement && (document.activeElement.compareDocumentPosition(one) & 2 ? 'Shift+Tab' : 'Tab'));
      if (!key) return;
      await page.keyboard.press(key);
    }
    throw new Error(`the Tab key does not reach ${control}`);
  }
  const with_key = async (control, key) => reach(control).then(() => page.keyboard.press(key));
  return {
    kind: 'keyboard',
    press: control => with_key(control, 'Enter'),
    async open_view(name) {
      await reach(page.getByRole('tab', {selected: true}));
      for (let i = 0; i < 6 && (await view_tab(page, name).getAttribute('aria-selected')) !== 'true'; ++i) await page.keyboard.press('ArrowRight');
    },
    more_brokers: () => with_key(page.getByRole('spinbutton', {name: 'Brokers'}), 'ArrowUp'),
    type: (field, text) => with_key(field, 'Control+A').then(() => page.keyboard.type(text)),
  };
}

// The command that the page names prints the figures that it shows.
async function check_saved_scenario(page, user) {
  await user.open_view('Take it away');
  await saved_file(page, folder, () => user.press(button(page, 'Save the scenario')));
  is(page, await texts(page, '#take pre'), ['nines run design.yaml --method exact'], 'the command');
  const printed = spawnSync(process.env.NINES, ['run', 'design.yaml', '--method', 'exact'], {cwd: folder, encoding: 'utf8'}).stdout.replace(/\s+/g, ' '),
    figures = await tiles(page),
    further = await page.locator('.further > div').evaluateAll(all => all.map(tile => `${tile.querySelector('dt').firstChild.data} ${tile.querySelector('.value').textContent}`)),
    [availability] = (await texts(page, '[data-row=availability]'))[0].match(/[\d.]+ %(?= \(range)/),
    [, quorum_losses] = (await texts(page, '[data-row=quorum_loss]'))[0].match(/infrastructure \((.*) with operator errors/),
    main = [`Cost ${figures[0]}`, `Availability ${availability}: ${figures[1]}`, `Quorum loss ${quorum_losses}`, `Throughput ${figures[3]}`],
    lines = await page.locator('.whole-answer li').evaluateAll(all => all.map(line => [...line.children].map(part => part.textContent).join(' ')));
  const losses = await loss_rows(page);
  check(figures.length === 9 && lines.length >= 6 && losses.length >= 5, `the page shows ${figures.length} figures, ${lines.length} lines and ${losses.length} losses`);
  // The terminal has a sentence for the figures that continue a line.
  const as_sentence = tile =>
    tile.startsWith('Without a zone 0') && / partitions stop/.test(printed)
      ? 'partitions stop'
      : tile.replace(/^Without a zone/, 'zone fails, the cluster sustains').replace(/^Latency \(p99\)/, 'p99 latency is');
  for (const shown of [...main, ...further.map(as_sentence), ...lines, ...losses])
    check(printed.toLowerCase().includes(shown.replaceAll('\u00a0', ' ').toLowerCase()), `nines run does not print "${shown}": ${printed}`);
}

async function meeting(page, user) {
  await shows(page, '#design h1', /3 brokers in 3 zones/);
  const before = await tiles(page);
  await user.more_brokers();
  await user.more_brokers();
  await settled(page);
  await shows(page, '#design h1', /5 brokers in 3 zones/);
  is(page, await page.locator('.picture .node').count(), 5, 'nodes in the picture');
  const [was, now] = [before, await tiles(page)].map(all => +all[0].replace(/\D/g, '')),
    more = (await texts(page, '.tiles .change'))[0];
  check(now > was && more === `${now - was} USD more`, `from ${was} to ${now} USD is not "${more}"`);
  await shows(page, '.tried .named th', /5 brokers/);
  is(page, await page.locator('.plot .point:not(.neighbour)').count(), (await tried_rows(page)).length, 'points');

  await user.open_view('Break it');
  await user.press(page.locator('#break').getByRole('button', {name: 'Zone b'}));
  const film = page.frameLocator('#break iframe');
  await film.locator('.what').filter({hasText: /\w/}).waitFor();
  await shows(page, '#break .verdict', /zone us-east-1\/b is lost/);
  await shows(film, '#subtitle', /5 brokers/);
  await shows(film, '.what', /Zone b/); // The film begins at the fault.
  await shows(page, '.story p', /Cause: .*(elect a new leader|keep-alive)/);
  await button(film, 'Play').press('Enter');
  await check_saved_scenario(page, user);

  await user.open_view('Advise');
  await hands_of(page, user.kind).fill('#advise', {Region: 'Frankfurt (eu-central-1)'});
  await user.type(page.locator('#advice-load'), '20,000/day');
  await user.type(page.getByLabel('Budget a month'), '2500EUR');
  await user.press(button(page, 'Get advice'));
  await page.locator('#work progress').waitFor();
  const paper = page.frameLocator('#advise iframe');
  await paper.locator('#paper h1').waitFor();
  await shows(paper, '#paper h1', /^Recommended/);
  await shows(paper, '#paper .facts', /2,500 EUR/);
  const [cost] = (await texts(paper, '.options tr:has(th:text("Cost a month")) td span'));
  await user.press(button(page, 'Change this design further'));
  await page.locator('#design h1:visible', {hasText: 'eu-central-1'}).waitFor();
  is(page, (await tiles(page))[0], cost, 'the cost of the advised design');
  await user.more_brokers();
  await settled(page);
  await check_saved_scenario(page, user);
}

async function check_all_views(page) {
  for (const name of ['Start', 'Design', 'Break it', 'Advise', 'Compare', 'Take it away']) {
    await view_tab(page, name).click();
    await (name === 'Design' ? proposed(page) : settled(page));
    // A theme changes only colours, so each width needs only one.
    for (const [width, theme] of [[400, 'dark'], [1360, 'light']]) {
      page.title_of_test = `${name} at ${width} pixels, ${theme}`;
      await page.setViewportSize({width, height: 900});
      await page.emulateMedia({colorScheme: theme});
      await settled(page);
      await check_layout(page);
      await check_accessibility(page);
    }
    if (name === 'Design' || name === 'Take it away') await check_keyboard(page, '[role=tab][aria-selected=false], .stepper button, :disabled');
  }
}

const page = await open_served(browser, url, {width: 400});
await meeting(page, by_keyboard(page));
await page.close();

const wide = await open_served(browser, url);
await meeting(wide, by_mouse(wide));
check(/clusterSize/.test(readFileSync(await saved_file(wide, folder, () => button(wide, 'Save Helm values').click()), 'utf8')), 'the Helm values');
check(/nines-report/.test(readFileSync(await saved_file(wide, folder, () => button(wide, 'Save the page').click()), 'utf8')), 'the page');

// A reload keeps the designs, the pin, the fault, the requirements and the paper.
const design_texts = () => texts(wide, '#design :is(h1, .tiles, .pinning, .tried .is-tried)'),
  before = await design_texts();
await reloaded(wide);
is(wide, await design_texts(), before, 'the design after a reload');
is(wide, await texts(wide, '[role=tab][aria-selected=true]'), ['Take it away'], 'the view after a reload');
await view_tab(wide, 'Advise').click();
is(wide, await wide.getByLabel('Budget a month').inputValue(), '2500EUR', 'the budget after a reload');
const outdated = wide.getByText('This advice is for earlier requirements');
is(wide, await outdated.isVisible(), false, 'the warning at a current advice');
await wide.getByLabel('Budget a month').fill('100EUR');
is(wide, await outdated.isVisible(), true, 'the warning after a new budget');
await wide.frameLocator('#advise iframe').locator('.first-sheet').waitFor();
await settled(wide);
check((await wide.evaluate(() => document.body.offsetHeight)) < 3200, 'the advice shows more than its first page');
await button(wide, 'Show the details').click();
await settled(wide);
await wide.frameLocator('#advise iframe').getByRole('link', {name: 'Go to the details'}).click();
await settled(wide);
check((await wide.evaluate(() => scrollY)) > 2000, 'the link in the paper does not lead to the details');
await view_tab(wide, 'Design').click();
await wide.locator('.picture').getByRole('button', {name: 'Zone a'}).click();
await wide.locator('#break iframe').waitFor();
await reloaded(wide);
await wide.locator('#break .verdict', {hasText: 'eu-central-1/a is lost'}).waitFor();
await check_all_views(wide);

await browser.close();
finish();
