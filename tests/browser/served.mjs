// Starts `nines serve` on the loopback interface, and opens its page. If NINES_PAGE names a nines.html, it opens that file instead.
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {createInterface} from 'node:readline';
import {pathToFileURL} from 'node:url';
import {check, texts} from './browser.mjs';

export const is_file = Boolean(process.env.NINES_PAGE);

// The server ends with this process.
export async function start_server(...options) {
  if (is_file) return pathToFileURL(process.env.NINES_PAGE).href;
  const server = spawn(process.env.NINES, ['serve', '--port', '0', '--quiet', ...options], {stdio: ['ignore', 'pipe', 'inherit']});
  process.on('exit', () => server.kill());
  const [url] = await once(createInterface({input: server.stdout}), 'line');
  return url;
}

// Errors on the console are failures, except those about a refused design or a missing token. So are requests to any other server or file.
// Take no screenshot in Firefox: Playwright adds a style sheet for it, which the page's policy blocks with an error.
export async function open_start(browser, url, {width = 1360, height = 900, theme = 'light', motion = 'reduce'} = {}) {
  const context = await browser.newContext({viewport: {width, height}, colorScheme: theme, reducedMotion: motion}),
    page = Object.assign(await context.newPage(), {title_of_test: `nines serve at ${width} pixels, ${theme}`}),
    {origin} = new URL(url);
  const is_token_page = message => /status of 403/.test(message.text()) && new URL(message.location().url).pathname === '/',
    is_expected = message => /status of 422/.test(message.text()) || is_token_page(message);
  page.on('console', message => check(!['error', 'warning'].includes(message.type()) || is_expected(message), message.text()));
  page.on('pageerror', error => check(false, error.stack));
  const is_own = address => (is_file ? /^(blob|data):/.test(address) || address.split('#')[0] === url.split('#')[0] : new URL(address).origin === origin);
  page.on('request', request => check(is_own(request.url()), `the page requests ${request.url()}`));
  page.setDefaultTimeout(240_000); // Other tests run next to this one.
  await page.goto(url);
  await settled(page);
  return page;
}

// The same, and it goes on to the first example.
export async function open_served(browser, url, options) {
  const page = await open_start(browser, url, options);
  await user_of(page).tab('Design');
  return page;
}

// Each action ends when the page has answered it.
export function user_of(page) {
  const press = name => page.getByRole('button', {name, exact: true}).click().then(() => settled(page));
  return {
    press,
    tab: name => view_tab(page, name).click().then(() => settled(page)),
    async paste(text) {
      await press('Paste…');
      await page.locator('dialog textarea').fill(text);
      await press('Open');
    },
    // `values` are by the labels of the fields inside `part`.
    async fill(part, values) {
      for (const [label, value] of Object.entries(values)) {
        const field = page.locator(part).getByLabel(label, {exact: true}).locator('visible=true');
        if (await field.evaluate(one => one.tagName === 'SELECT')) await field.selectOption(value);
        else await field.fill(value).then(() => field.press('Tab'));
        await settled(page);
      }
    },
  };
}

// Resolves when the running request is stopped: its connection is closed, or its worker has ended.
export const work_stopped = page => (is_file ? page.workers().at(-1).waitForEvent('close') : page.waitForEvent('requestfailed'));

export const reloaded = page => page.reload({waitUntil: 'commit'}).then(() => settled(page));

// Waits until the page has all its answers, except the best changes.
export async function settled(page) {
  await page.locator('#tabs button').first().waitFor(); // A reload passes through the page that finds the token.
  while (!(await page.evaluate(() => (!running || running.name === 'explain') && !kept.wanted))) await page.waitForTimeout(30);
  await page.evaluate(() => new Promise(done => after_paint(() => after_paint(done))));
}

// Waits until the chart has the neighbours of the shown design too.
export const surveyed = page => settled(page).then(() => page.locator('.plot[aria-busy=false]').waitFor());

export const proposed = page => settled(page).then(() => page.locator('.steps .searching').waitFor({state: 'detached'}));

export const view_tab = (page, name) => page.getByRole('tab', {name, exact: true});
export const tiles = page => texts(page, '.tiles .value');
// "A camunda-three-zones" for each tried design of the board, in the order of their letters.
export const tried_rows = page =>
  page.locator('.tried .is-tried th').evaluateAll(all => all.map(one => ['.letter', '.label'].map(part => one.querySelector(part).textContent).join(' ')).sort());
export const loss_rows = page =>
  page.locator('#design .losses tbody tr').evaluateAll(rows => rows.map(row => [...row.cells].map(cell => (cell.firstChild?.data ?? '').replaceAll('\u00a0', ' ')).join(' ')));

// Calls `act`, and stores the file that the page then saves. Returns its path.
export async function saved_file(page, folder, act) {
  const [download] = await Promise.all([page.waitForEvent('download'), act()]),
    path = `${folder}/${download.suggestedFilename()}`;
  await download.saveAs(path);
  return path;
}
