// A first visit to nines.html in Chromium and in Firefox: node file.mjs FOLDER. The folder takes the saved files.
import {spawnSync} from 'node:child_process';
import {mkdtempSync, readdirSync, statSync, writeFileSync} from 'node:fs';
import {setTimeout as sleep} from 'node:timers/promises';
import {pathToFileURL} from 'node:url';
import {check, finish, is, launch, launch_firefox, shows} from './browser.mjs';
import {open_served, proposed, reloaded, settled, start_server, tiles, view_tab} from './served.mjs';

const url = await start_server();

// Playwright gets no event for a download of Firefox.
async function first_file_in(folder) {
  for (let waited = 0; waited < 120; ++waited) {
    await sleep(1000);
    const [name] = readdirSync(folder).filter(one => !/\.(part|crdownload)$/.test(one));
    if (name && statSync(`${folder}/${name}`).size > 0) return `${folder}/${name}`;
  }
  throw new Error('nothing was saved');
}

async function visit(browser, downloads) {
  const page = Object.assign(await open_served(browser, url), {title_of_test: browser.browserType().name()}),
    button = name => page.getByRole('button', {name, exact: true}),
    done = action => action.then(() => settled(page));
  async function paste(text) {
    await page.locator('dialog textarea').evaluate((area, value) => void (area.value = value), text);
    await done(button('Open').click());
  }
  await shows(page, '#design h1', /3 brokers in 3 zones/);
  await proposed(page);
  await shows(page, '.steps li', /Back up the data/);
  await done(button('More brokers').click());
  await reloaded(page);
  await shows(page, '#design h1', /4 brokers in 3 zones/);

  // Texts that are too large or too deep get an error, and the page goes on working.
  await button('Paste…').click();
  await paste('# a comment\n'.repeat(100_000));
  await shows(page, 'dialog .errors p', /up to 1 MiB/);
  await paste(`a: ${'[\n '.repeat(5000)}`);
  await shows(page, 'dialog .errors p', /nested|deep/);
  await paste('# Zürich ☃\norchestration:\n  clusterSize: "6"\n  partitionCount: "6"\n');
  await shows(page, '#design h1', /6 brokers.*6 partitions/);

  await view_tab(page, 'Break it').click();
  await page.locator('#break').getByRole('button', {name: 'Zone b'}).click();
  await page.frameLocator('#break iframe').locator('.what', {hasText: 'Zone b'}).waitFor();
  await shows(page, '#break .verdict', /zone .*b is lost/);

  await view_tab(page, 'Advise').click();
  await button('Get advice').click();
  await page.locator('#work', {hasText: /Searching|Writing|Finding/}).waitFor();
  await page.frameLocator('#advise iframe').locator('#paper h1', {hasText: /^Recommended/}).waitFor();
  await done(button('Show the details').click());
  await page.evaluate(() => document.querySelector('#advise iframe').contentDocument.querySelector('nav a:last-child').click());
  check((await page.evaluate(() => scrollY)) > 5000, `${page.title_of_test}: a link in the paper does not scroll`);
  await done(button('Change this design further').click());

  await view_tab(page, 'Take it away').click();
  await button('Save the scenario').click();
  const saved = await first_file_in(downloads),
    printed = spawnSync(process.env.NINES, ['run', saved, '--method', 'exact'], {encoding: 'utf8'}).stdout,
    [cost, downtime] = await tiles(page);
  check(printed.includes(cost) && printed.includes(downtime), `nines run does not print ${cost} and ${downtime}: ${printed}`);

  const policy = await page.locator('meta[http-equiv]').getAttribute('content'),
    sources = policy.split(';').flatMap(rule => rule.trim().split(' ').slice(1));
  check(policy.startsWith("default-src 'none'"), `the policy is ${policy}`);
  is(page, sources.filter(one => !/^('none'|'sha256-.*|'wasm-unsafe-eval'|blob:|data:)$/.test(one)), [], 'sources outside the file');

  // The browser's "Save page" stores the elements as they are now. The console complains of their styles, before the page removes them.
  writeFileSync(`${downloads}/my nines (1).html`, await page.content());
  const copy = await browser.newPage();
  copy.setDefaultTimeout(240_000);
  await copy.goto(pathToFileURL(`${downloads}/my nines (1).html`).href);
  await settled(copy);
  is(page, await copy.getByRole('tab').count(), 6, 'tabs of a saved copy');

  // Kafka is simulated, which must work without a thread too.
  const {answer, errors} = await copy.evaluate(() => ask('design', {library: 'kafka-three-zones', changes: [{field: 'set', value: 'simulation.replications=10'}]}));
  check(answer?.command.endsWith('simulate'), `Kafka has no answer: ${JSON.stringify(errors)}`);
}

async function visit_without_webassembly(browser) {
  const page = Object.assign(await browser.newPage(), {title_of_test: 'without WebAssembly'});
  await page.addInitScript(() => delete window.WebAssembly);
  await page.goto(url);
  await page.locator('.errors p').waitFor();
  await shows(page, '.errors p', /cannot start.*allows WebAssembly/);
}

for (const start of [launch, launch_firefox]) {
  const downloadsPath = mkdtempSync(`${process.argv[2]}/downloads`),
    browser = await start({downloadsPath});
  await visit(browser, downloadsPath);
  await visit_without_webassembly(browser);
  await browser.close();
}
finish();
