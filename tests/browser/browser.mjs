// Opens pages of nines in Chromium, and checks what holds for all of them.
import {createRequire} from 'node:module';
import {readFileSync, writeFileSync} from 'node:fs';
import {pathToFileURL} from 'node:url';

const require = createRequire(process.env.MODULES + '/');
const {chromium, firefox} = require('playwright-core');
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

const failures = [];
export function check(holds, what) {
  if (holds) return;
  failures.push(what);
  console.log('FAILED: ' + what);
}
export function finish() {
  console.log(failures.length === 0 ? 'passed' : `${failures.length} checks failed`);
  process.exit(failures.length === 0 ? 0 : 1);
}

export const launch = options => chromium.launch({executablePath: process.env.CHROMIUM, ...options});
export const launch_firefox = options => firefox.launch({channel: 'moz-firefox', executablePath: process.env.FIREFOX, ...options});

// Opens a page from the disk. Errors on its console and requests are failures, also later ones.
export async function open(browser, path, {width = 1280, height = 900, theme = 'light'} = {}) {
  const context = await browser.newContext({viewport: {width, height}, colorScheme: theme, reducedMotion: 'reduce'});
  const page = await context.newPage(),
    name = `${path.split('/').pop()} at ${width} pixels, ${theme}`,
    url = pathToFileURL(path).href;
  page.on('console', message => check(!['error', 'warning'].includes(message.type()), `${name}: ${message.text()}`));
  page.on('pageerror', error => check(false, `${name}: ${error.stack}`));
  page.on('request', request => check(request.url().split(/[?#]/)[0] === url, `${name} requests ${request.url()}`));
  page.setDefaultTimeout(120_000); // Many pages are open at once, and other tests run next to this one.
  await page.goto(url);
  return Object.assign(page, {title_of_test: name});
}

export const texts = async (page, selector) => (await page.locator(selector).allTextContents()).map(text => text.replaceAll('\u00a0', ' '));
export const is = (page, got, wanted, what) =>
  check(JSON.stringify(got) === JSON.stringify(wanted), `${page.title_of_test}: ${what}: ${JSON.stringify(got)}`);

export async function shows(page, selector, ...patterns) {
  const all = await texts(page, selector);
  for (const pattern of patterns)
    check(
      all.some(text => pattern.test(text)),
      `${page.title_of_test}: no ${selector} says ${pattern}: ${all.join(' | ')}`,
    );
}

// Writes a copy of a page with changed data.
export function changed_page(path, copy, change) {
  const html = readFileSync(path, 'utf8').replace(/(id="data">)(.*?)(<\/script>)/s, (_, before, json, after) => {
    const data = JSON.parse(json);
    change(data);
    return before + JSON.stringify(data).replaceAll('<', '\\u003c') + after;
  });
  writeFileSync(copy, html);
}

// Nothing scrolls sideways, and no two texts overlap.
export async function check_layout(page) {
  const found = await page.evaluate(() => {
    const texts = [],
      walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement;
      if (!node.data.trim() || element.closest('script, style, option, [hidden]') || !element.checkVisibility({visibilityProperty: true})) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      for (const box of range.getClientRects())
        if (box.width > 0) texts.push({text: node.data.trim(), node, box, scrolls: element.closest('.scroll, pre')});
    }
    texts.sort((a, b) => a.box.top - b.box.top);
    const overlaps = [];
    texts.forEach((one, i) => {
      for (let j = i + 1; j < texts.length && texts[j].box.top < one.box.bottom - 3; ++j) {
        const other = texts[j];
        if (other.node === one.node || one.scrolls !== other.scrolls) continue;
        if (Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left) > 2) overlaps.push(`"${one.text}" and "${other.text}"`);
      }
    });
    return {overlaps, sideways: document.documentElement.scrollWidth - document.documentElement.clientWidth};
  });
  check(found.sideways <= 0, `${page.title_of_test} scrolls sideways by ${found.sideways} pixels`);
  for (const overlap of found.overlaps.slice(0, 5)) check(false, `${page.title_of_test}: ${overlap} overlap`);
}

// Names, roles and contrast. The pages in frames have their own tests.
export async function check_accessibility(page) {
  await page.evaluate(axe);
  const {violations} = await page.evaluate(() => window.axe.run(document, {resultTypes: ['violations'], iframes: false}));
  for (const {id, help, nodes} of violations)
    check(false, `${page.title_of_test}: ${id}: ${help}: ${nodes[0].html.slice(0, 200)} (${nodes.length} times)`);
}

// Every control can be reached with the Tab key, except those that match the selector `by_arrows`.
export async function check_keyboard(page, by_arrows = ':not(*)') {
  const controls = await page.evaluate(others => {
    document.activeElement.blur();
    const all = [...document.querySelectorAll('a[href], button, select, input, textarea, summary, [tabindex="0"]')].filter(
      one => one.checkVisibility() && !one.matches(others),
    );
    window.reached = new Set();
    document.addEventListener('focusin', event => window.reached.add(event.target));
    window.controls = all;
    return all.length;
  }, by_arrows);
  for (let i = 0; i < controls + 2; ++i) await page.keyboard.press('Tab');
  const missed = await page.evaluate(() => window.controls.filter(one => !window.reached.has(one)).map(one => one.outerHTML.slice(0, 120)));
  check(controls > 0 && missed.length === 0, `${page.title_of_test}: Tab does not reach ${missed.length} of ${controls} controls: ${missed[0]}`);
}
