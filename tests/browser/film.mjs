// Opens films: node film.mjs FOLDER, into which film_test.sh has written them.
/* global data */
import {readFileSync, readdirSync} from 'node:fs';
import {check, check_accessibility, check_keyboard, check_layout, finish, is, launch, open, shows, texts} from './browser.mjs';

const folder = process.argv[2],
  film = name => `${folder}/${name}.html`;
const equal = (is, expected, what) => check(is === expected, `${what}: ${JSON.stringify(is)} instead of ${JSON.stringify(expected)}`);

const near = (value, expected, slack, what) => check(Math.abs(value - expected) <= slack, `${what}: ${value} instead of ${expected}`);

// The sliders tell the present instant and the part in view, in microseconds.
const view_of = page =>
  page.evaluate(() => {
    const {min, max} = document.getElementById('slider');
    return {from: Number(min), until: Number(max), length: max - min, now: Math.round(document.getElementById('position').value)};
  });
const now = async page => (await view_of(page)).now;
const waits_past = (page, time) => page.waitForFunction(before => document.getElementById('position').value > before, time);
async function go(page, seconds) {
  await page.evaluate(hash => (location.hash = hash), `#t=${seconds}`);
  await page.waitForFunction(time => Math.round(document.getElementById('position').value) === time, Math.round(seconds * 1e6));
}

// Remembers where the canvases have texts, and adds visit(look), which calls `look` at every event.
const record_texts = page =>
  page.evaluate(() => {
    if (window.written) return;
    const {fillText, clearRect} = CanvasRenderingContext2D.prototype,
      press = key => document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
    window.written = new Map();
    CanvasRenderingContext2D.prototype.clearRect = function (...box) {
      window.written.set(this.canvas, []);
      return clearRect.apply(this, box);
    };
    CanvasRenderingContext2D.prototype.fillText = function (words, x, y) {
      const size = this.measureText(words),
        [left, right] = [x - size.actualBoundingBoxLeft, x + size.actualBoundingBoxRight];
      window.written.get(this.canvas).push({words, left, right, top: y - size.actualBoundingBoxAscent, bottom: y + size.actualBoundingBoxDescent});
      return fillText.call(this, words, x, y);
    };
    window.visit = look => {
      const instants = [...new Set((data.films ?? [data]).flatMap(log => log.events.at))].sort((a, b) => a - b);
      press('Home');
      return instants.flatMap(at => {
        const found = look(at);
        press('ArrowRight');
        return found;
      });
    };
  });

// At every event: no two texts of a canvas overlap, none is cut off, each meter fits its row, and the page does not move.
async function check_canvases(page) {
  await record_texts(page);
  const found = await page.evaluate(() => {
    const heights = new Set();
    const problems = window.visit(at => {
      heights.add(document.querySelector('.caption').offsetHeight);
      const of_texts = [...window.written].flatMap(([canvas, all]) =>
        all.flatMap((a, i) => [
          ...(a.left < -1 || a.right > canvas.clientWidth + 1 || a.bottom > canvas.clientHeight + 1 ? [`"${a.words}" is cut off`] : []),
          ...all
            .slice(i + 1)
            .filter(b => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1)
            .map(b => `"${a.words}" and "${b.words}" overlap`),
        ]),
      );
      const overflows = one => one.scrollHeight > one.clientHeight + 2 || one.scrollWidth > one.clientWidth + 2,
        tight = [...document.querySelectorAll('.meters li')].filter(overflows);
      return [...of_texts, ...tight.map(one => `"${one.textContent}" does not fit`)].map(what => `${what} at ${at / 1e6} s`);
    });
    if (heights.size > 1) problems.push(`the captions have the heights ${[...heights]}`);
    if (window.written.get(document.querySelector('.stage canvas')).length < 2) problems.push('the stage has no texts');
    return problems;
  });
  for (const one of found.slice(0, 5)) check(false, `${page.title_of_test}: ${one}`);
}

// Rows are in their natural order, each has a meter, and the partition of each caption has a row with the brokers that it names.
async function check_rows(page) {
  const wrong = await page.evaluate(() =>
    window.visit(at =>
      (data.films ?? [data]).flatMap(({events}, side) => {
        const scene = document.querySelectorAll('.scene')[side],
          i = events.at.findLastIndex(one => one <= at),
          rows = [...scene.querySelectorAll('.meters li')],
          numbers = rows.map(row => Number(/\d+/.exec(row.firstChild.textContent)?.[0] ?? 1)),
          row = rows[numbers.indexOf(events.partition[i])]?.getBoundingClientRect(),
          canvas = scene.querySelector('canvas');
        if (numbers.some((number, n) => number <= numbers[n - 1])) return [`the rows are ${numbers}`];
        if (!rows.every(one => /\d+ of \d+ (up|in sync), \d+ needed$/.test(one.textContent))) return [`a row has no meter at ${at}`];
        if (!events.partition[i]) return [];
        if (!row) return [`"${events.text[i]}" has no row`];
        const {top} = canvas.getBoundingClientRect(),
          in_row = window.written.get(canvas).filter(one => top + one.top > row.top && top + one.bottom < row.bottom);
        return [...events.text[i].matchAll(/broker (\d+)/gi)]
          .filter(([, number]) => !in_row.some(one => one.words.replace(/^[A-Z]/, '') === number) && !events.text[i].includes(':'))
          .map(([name]) => `${name} is not in the row of "${events.text[i]}"`);
      }),
    ),
  );
  for (const one of wrong.slice(0, 3)) check(false, `${page.title_of_test}: ${one}`);
}

// The results and Play are visible without scrolling. On a laptop, so are the `others`.
async function check_first_screen(page, others = '.stage') {
  const {width, height} = page.viewportSize(),
    parts = page.locator(width > 1000 ? `.result, #play, ${others}` : '.result, #play');
  const hidden = await parts.evaluateAll(
    (all, end) => all.filter(one => one.getBoundingClientRect().bottom > end).map(one => one.id || one.className),
    height,
  );
  is(page, hidden, [], 'below the first screen');
}

const terminal = name => readFileSync(`${folder}/${name}.txt`, 'utf8').replace(/\s+/g, ' ');

async function check_answer(page) {
  await check_first_screen(page, '.controls');
  const [failed, stopped, recovery] = await texts(page, '.figures b');
  for (const words of [`Errors ${failed} timeout`, `stops for ${stopped},`, `back to normal ${recovery} after`])
    check(terminal('answer').includes(words), `the terminal does not say "${words}"`);
  check(terminal('answer').includes((await texts(page, '.failed small'))[0].replace(' completed', '')), 'the completed share differs');
  is(page, await texts(page, 'h1, #clock'), ['Zone a is lost for 2 min', '1:00.0'], 'the title and the clock');
  await shows(page, '.what', /^Zone a is lost/);
}

// Five members lose the zone of their leader.
async function check_five(page) {
  await go(page, 59);
  is(page, await texts(page, '.meters .counts'), ['5 of 5 up, 3 needed'], 'the meter before the fault');
  await go(page, 60);
  await shows(page, '.why', /loses its leader/);
  await go(page, 68);
  await shows(page, '.what', /unresponsive server/);
  await go(page, 112);
  is(page, await texts(page, '.meters .counts, .what'), ['3 of 5 up, 3 needed', 'The cluster accepts writes.'], 'during the fault');
  await shows(page, '.why', /no more may fail/);
}

async function check_pair(page) {
  await check_first_screen(page, '.controls');
  is(page, await texts(page, '.design h2'), ['camunda-two-zones', 'camunda-three-zones'], 'the designs');
  await shows(page, '.verdict', /^✗Down until the fault ends$/, /^✓Recovers in \d+ s$/);
  for (const [figure, row] of [['failed', 'Failed requests A B'], ['stopped', 'Without a leader A \\(.*?\\) B'], ['recovery', 'Time to recover A B']]) {
    const [one, other] = await texts(page, `.figures .${figure} b`);
    check(new RegExp(row.replace(/\bA\b/, one).replace(/\bB\b/, other)).test(terminal('pair')), `the terminal lacks ${row} with ${one} and ${other}`);
  }
  const first_meters = () => texts(page, '.meters li:first-child .counts');
  is(page, await first_meters(), ['1 of 3 up, 2 needed', '2 of 3 up, 2 needed'], 'the meters of the first picture');
  is(page, await texts(page, '.what'), ['No partition has a quorum.', 'All partitions accept writes.'], 'its captions');
  await page.click('#play');
  await page.locator('.what', {hasText: 'Zone a is lost'}).nth(1).waitFor(); // Play starts before the fault.
  await page.click('#play');
  await go(page, 350);
  is(page, await first_meters(), ['3 of 3 up, 2 needed', '3 of 3 up, 2 needed'], 'the meters at the end');
}

async function check_mouse(page) {
  await page.click('#zoom-all', {force: true});
  const {events, length} = await page.evaluate(() => ({events: data.events, length: data.length}));
  await page.keyboard.press('Home');
  for (let i = 1; i < events.at.length; ++i) {
    await page.click('#next');
    is(page, await texts(page, '.caption p'), [events.text[i], events.why[i]], 'the caption of the next event');
  }
  await page.click('#back');
  equal(await now(page), events.at.at(-2), 'the event before');
  await page.click('#marks button >> nth=0');
  check(events.mark[events.at.indexOf(await now(page))], 'a name on the time axis leads to its event');
  await page.locator('#line').scrollIntoViewIfNeeded();
  const axis = await page.locator('#slider').boundingBox();
  await page.mouse.click(axis.x + axis.width / 2, axis.y + 30);
  near(await now(page), length / 2, length / 200, 'a click on the time axis');
  await page.selectOption('#speed', '1');
  await page.click('#play');
  await waits_past(page, (await now(page)) + 2e5);
  await page.click('#play');
  const stopped = await now(page);
  await page.waitForTimeout(60);
  equal(await now(page), stopped, 'the instant of a paused film');
  await page.click('#answers summary');
  await page.click('#list summary');
  await page.click('#list a >> nth=2');
  await page.waitForFunction(at => Math.round(document.getElementById('position').value) === at, events.at[2]);
}

async function check_keys(page) {
  const {at, length} = await page.evaluate(() => ({at: data.events.at, length: data.length})),
    speed = () => page.inputValue('#speed');
  await page.evaluate(() => document.activeElement.blur());
  for (const [key, read, expected] of [
    ['Home', now, 0],
    ['ArrowRight', now, at[1]],
    ['ArrowLeft', now, at[0]],
    ['End', now, length],
    ['-', speed, '0.3'],
    ['+', speed, '1'],
    ['Home', now, 0],
  ]) {
    await page.keyboard.press(key);
    equal(await read(page), expected, `after the key ${key}`);
  }
  await page.keyboard.press('Space');
  await waits_past(page, 1e5);
  await page.keyboard.press('Space');
  equal(await page.textContent('#play'), 'Play', 'the button of a paused film');
}

// A failover of five seconds in a film of ten minutes: with the mouse and the keyboard.
async function check_zoom(page) {
  equal((await page.textContent('h1')).replaceAll('\u00a0', ' '), 'Zone a is lost for 3 min 20 s', 'the title');
  const first = await view_of(page),
    line = await page.locator('#slider').boundingBox();
  check(first.from < 200e6 && first.until > 205e6 && (5e6 / first.length) * line.width > 500, `at first the view is ${JSON.stringify(first)}`);
  const marks = await page.locator('#marks button').allTextContents();
  equal(marks.map(mark => mark.split(' ')[0]).join(), 'zone,noticed,writable', 'the names on the zoomed time line');

  await page.click('#zoom-all');
  equal((await view_of(page)).length, 600e6, 'the view of the whole film');
  equal(await page.textContent('#zoom-span'), 'Zoom to the failover', 'the button');
  await page.click('#zoom-span');
  equal(JSON.stringify(await view_of(page)), JSON.stringify({...first, now: 200e6}), 'the view after one click');
  await page.mouse.click(line.x + line.width / 2, line.y + 30);
  near((await view_of(page)).now, first.from + first.length / 2, first.length / 200, 'a click on the zoomed time line');

  await page.mouse.move(line.x + 8 + (line.width - 16) / 4, line.y + 30);
  await page.mouse.wheel(0, -480);
  await page.waitForFunction(length => document.getElementById('slider').max - document.getElementById('slider').min < length, first.length);
  const closer = await view_of(page);
  near(closer.length, first.length / 4, 10, 'the view after the wheel');
  near(closer.from + closer.length / 4, first.from + first.length / 4, first.length / 500, 'the instant under the pointer');
  await page.mouse.wheel(line.width, 0);
  await page.waitForFunction(until => Math.abs(document.getElementById('slider').min - until) < 1e4, closer.until);

  await page.evaluate(() => document.activeElement.blur());
  for (const [key, length] of [
    ['f', first.length],
    ['i', first.length / 2],
    ['o', first.length],
    ['a', 600e6],
    ['o', 600e6],
  ]) {
    await page.keyboard.press(key);
    near((await view_of(page)).length, length, 10, `the view after the key ${key}`);
  }
  for (let i = 0; i < 22; ++i) await page.keyboard.press('i');
  equal((await view_of(page)).length, 1000, 'the shortest view');
  await check_canvases(page); // It visits every event, and the view follows.
  const last = await view_of(page);
  check(last.from <= last.now && last.now <= last.until, 'the view does not follow the events');

  const whole = await page.locator('#position').boundingBox();
  await page.mouse.click(whole.x + whole.width / 2, whole.y + 18);
  const moved = await view_of(page);
  near(moved.now, 300e6, 3e6, 'a click on the whole film');
  near(moved.from + moved.length / 2, moved.now, 2, 'the middle of the view after it');
}

// Two fingers zoom and leave the instant where it is. One finger chooses it.
async function check_touch(page) {
  const device = await page.context().newCDPSession(page);
  await device.send('Emulation.setTouchEmulationEnabled', {enabled: true, maxTouchPoints: 2});
  await page.locator('#line').scrollIntoViewIfNeeded();
  const line = await page.locator('#slider').boundingBox(),
    touch = (type, ...offsets) =>
      device.send('Input.dispatchTouchEvent', {type, touchPoints: offsets.map((x, id) => ({x: line.x + line.width / 2 + x, y: line.y + 30, id}))}),
    first = await view_of(page);
  await touch('touchStart', -40, 40);
  for (const x of [60, 90, 120]) await touch('touchMove', -x, x);
  await touch('touchEnd');
  const closer = await view_of(page);
  near(closer.length, first.length / 3, first.length / 100, 'the view after spreading two fingers');
  near(closer.from + closer.length / 2, first.from + first.length / 2, first.length / 100, 'its middle');
  equal(closer.now, first.now, 'the instant after spreading two fingers');
  await touch('touchStart', 0);
  await touch('touchEnd');
  near((await view_of(page)).now, closer.from + closer.length / 2, closer.length / 100, 'the instant after a tap');
}

// The longest outage of the run: the button leads to the outage, then to the election at its end.
async function check_spans(page) {
  equal(await page.textContent('#zoom-span'), 'Zoom to the outage', 'the button of an outage');
  await page.click('#zoom-span');
  equal(await page.textContent('#zoom-span'), 'Zoom to the recovery', 'the button after one click');
  await page.click('#zoom-span');
  const marks = await page.locator('#marks button').allTextContents();
  check((await view_of(page)).length < 30e6 && marks.some(mark => mark.startsWith('writable again')), `the recovery shows ${marks}`);
}

// Scripting for one frame while somebody drags the slider.
async function check_speed(page) {
  const {rows, median} = await page.evaluate(() => {
    const slider = document.getElementById('position'), // It moves the zoomed view too.
      times = [];
    for (let i = 0; i < 300; ++i) {
      slider.value = data.length * ((i * 0.618) % 1);
      const from = performance.now();
      slider.dispatchEvent(new Event('input'));
      times.push(performance.now() - from);
    }
    const tables = ['roles', 'messages', 'entries', 'clients', 'events'];
    return {rows: tables.reduce((sum, name) => sum + data[name].at.length, 0), median: times.sort((a, b) => a - b)[150]};
  });
  check(rows >= 100000, `the log has only ${rows} rows`);
  check(median <= 20, `a frame takes ${median} ms`);
  console.log(`a log of ${rows} rows: ${median.toFixed(1)} ms a frame`);
}

const own_checks = {
  answer: check_answer,
  five: check_five,
  pair: check_pair,
  outage: check_spans,
  products: page => shows(page, '.counts', /^2 of 3 in sync, 2 needed$/, /^\d of 5 up, 3 needed$/).then(() => shows(page, '.others', /Controllers/)),
  zone: page => (page.viewportSize().width > 600 ? check_zoom(page) : check_touch(page)),
};

const browser = await launch();
async function check_film(name, screen) {
  const page = await open(browser, film(name), screen);
  await check_first_screen(page);
  await check_layout(page);
  await own_checks[name]?.(page);
  await check_canvases(page);
  await check_rows(page);
  await check_layout(page);
  await check_accessibility(page);
  if (name === 'crash') {
    await check_mouse(page);
    await check_keys(page);
    await check_layout(page);
  }
  if (['crash', 'pair'].includes(name)) await check_keyboard(page);
  await page.context().close();
}
const screens = [
  {width: 1366, height: 768, theme: 'light'},
  {width: 390, height: 740, theme: 'dark'},
];
for (const file of readdirSync(folder).filter(one => one.endsWith('.html')))
  await Promise.all(screens.map(screen => check_film(file.slice(0, -5), screen)));
await check_film('pair', {width: 1000, height: 768, theme: 'dark'});
await check_speed(await open(browser, film('many')));
await browser.close();
finish();
