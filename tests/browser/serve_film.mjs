// Plays two designs side by side in the workbench: node serve_film.mjs FOLDER, into which the page saves files.
import {check, check_accessibility, check_layout, finish, is, launch, open, shows, texts} from './browser.mjs';
import {open_served, saved_file, settled, start_server, user_of} from './served.mjs';

const browser = await launch(),
  page = await open_served(browser, await start_server(), {width: 1366, height: 768}),
  user = user_of(page),
  film = page.frameLocator('#break iframe');

async function show(library) {
  await page.evaluate(name => open_design({library: name}, 'library'), library); // eslint-disable-line no-undef
  await settled(page);
}
async function check_first_screen(what) {
  await film.locator('.what').first().waitFor();
  await settled(page);
  for (const part of ['.result >> nth=-1', '#play']) {
    const {y, height} = await film.locator(part).boundingBox();
    check(y >= 0 && y + height <= 768, `${what}: ${part} ends at ${y + height} pixels`);
  }
  await check_layout(page);
  await check_accessibility(page);
}

// The film of one design starts from the leader of the picture, which is in zone a.
await show('etcd-three-zones');
await page.getByLabel('Name of this design').fill('Three');
await page.keyboard.press('Tab');
await settled(page);
await page.locator('#design').getByRole('button', {name: /Zone a/}).first().click();
await check_first_screen('one design');
await shows(film, '.why', /loses its leader/);
await shows(page, '.mark-note', /requests fail for 10 s after a zone failure\. Recovery also waits for client timeouts/);

// From the board
await show('etcd-five-nodes');
await user.tab('Compare');
const offer = page.getByRole('button', {name: /^Simulate Three and Design/});
await offer.waitFor();
await page.setViewportSize({width: 320, height: 768});
const {x, width} = await offer.boundingBox();
check(x + width <= 320, `on a phone, the button for both films ends at ${x + width} pixels`);
await page.setViewportSize({width: 1366, height: 768});
await offer.click();
await film.locator('.pair').waitFor();
await check_first_screen('two designs');
await shows(film, '.design h2', /^Three$/, /^Design [A-Z]/);
is(page, await texts(film, '.meters .counts'), ['2 of 3 up, 2 needed', '3 of 5 up, 3 needed'], 'the meters');
await shows(page, '#break pre', /^nines incident other.yaml design.yaml --fault stop --on leader\/zone /);
const path = await saved_file(page, process.argv[2], () => user.press('Save the film')),
  saved = await open(browser, path);
is(saved, await texts(saved, '.figures b'), await texts(film, '.figures b'), 'the figures of the saved film');

// A place that only one design has
await page.locator('#break button[value="cluster/4"]').click();
await page.locator('#break .errors', {hasText: '"Three" does not have'}).waitFor();

// By keyboard, back to one design and to the pinned one again
await page.locator('#break').getByRole('button', {name: 'Nothing'}).press('Enter');
await film.locator('body:not(.pair) .what').waitFor();
await page.locator('#break button[value="leader,follower"]').press('Enter');
await settled(page);
await page.locator('#break').getByRole('button', {name: 'Three, pinned'}).press('Enter');
await film.locator('.pair').waitFor();
is(page, await texts(film, '.meters .counts'), ['1 of 3 up, 2 needed', '3 of 5 up, 3 needed'], 'the meters after two crashes');
await shows(film, '.verdict', /^✗Down/, /^✓Recovers/);

await browser.close();
finish();
