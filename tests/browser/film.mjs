// Opens films: node film.mjs FOLDER, into which film_test.sh has written them.
import {readdirSync} from 'node:fs';
import {check, check_accessibility, check_keyboard, check_layout, finish, launch, open} from './browser.mjs';

const folder = process.argv[2],
  film = name => `${folder}/${name}.html`;
const equal = (is, expected, what) => check(is === expected, `${what}: ${JSON.stringify(is)} instead of ${JSON.stringify(expected)}`);

// Remembers where the canvases have texts.
const record_texts = page =>
  page.evaluate(() => {
    const draw = CanvasRenderingContext2D.prototype.fillText,
      clear = CanvasRenderingContext2D.prototype.clearRect;
    if (window.written) return redraw();
    window.written = new Map();
    CanvasRenderingContext2D.prototype.clearRect = function (...box) {
      window.written.set(this.canvas.id, []);
      return clear.apply(this, box);
    };
    CanvasRenderingContext2D.prototype.fillText = function (words, x, y) {
      const size = this.measureText(words),
        {clientWidth: width, clientHeight: height} = this.canvas;
      if (words)
        window.written
          .get(this.canvas.id)
          .push({
            words,
            width,
            height,
            left: x - size.actualBoundingBoxLeft,
            right: x + size.actualBoundingBoxRight,
            top: y - size.actualBoundingBoxAscent,
            bottom: y + size.actualBoundingBoxDescent,
          });
      return draw.call(this, words, x, y);
    };
    redraw();
  });

// At every event: no two texts of a canvas overlap, and none is cut off.
async function check_canvases(page) {
  await record_texts(page);
  const found = await page.evaluate(() =>
    data.events.at.flatMap(at => {
      go(at);
      return [...window.written.values()].flatMap(texts =>
        texts.flatMap((a, i) => [
          ...(a.left < -1 || a.right > a.width + 1 || a.bottom > a.height + 1 ? [`"${a.words}" is cut off at ${at / 1e6} s`] : []),
          ...texts
            .slice(i + 1)
            .filter(b => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1)
            .map(b => `"${a.words}" and "${b.words}" overlap at ${at / 1e6} s`),
        ]),
      );
    }),
  );
  for (const one of found.slice(0, 5)) check(false, `${page.title_of_test}: ${one}`);
  check(await page.evaluate(() => window.written.get('stage').length > 3), `${page.title_of_test}: the stage has no texts`);
}

// Rows are labelled and in their natural order, and the row of each caption is drawn with the brokers that it names.
async function check_rows(page) {
  const wrong = await page.evaluate(() =>
    data.events.at.flatMap((at, i) => {
      go(at);
      const texts = window.written.get('stage'),
        rows = texts.filter(one => /^(Partition |Part\. |P)\d+$/.test(one.words)).sort((a, b) => a.top - b.top),
        numbers = rows.map(one => Number(/\d+/.exec(one.words)[0])),
        row = rows[numbers.indexOf(data.events.partition[i])];
      if (numbers.length !== layout.rows.length || numbers.some((number, n) => number <= numbers[n - 1])) return [`the rows are ${numbers}`];
      if (!data.events.partition[i]) return [];
      if (!row) return [`"${data.events.text[i]}" has no row`];
      const in_row = texts.filter(one => one.top < row.bottom && row.top < one.bottom).map(one => one.words.replace(/^B/, ''));
      return [...data.events.text[i].matchAll(/broker (\d+)/gi)]
        .filter(([, number]) => !in_row.includes(number) && !data.events.text[i].includes(':'))
        .map(([name]) => `${name} is not in the row of "${data.events.text[i]}"`);
    }),
  );
  for (const one of wrong.slice(0, 3)) check(false, `${page.title_of_test}: ${one}`);
}

async function check_mouse(page) {
  await page.click('#zoom-all', {force: true});
  const now = () => page.evaluate(() => state.now),
    events = await page.evaluate(() => data.events),
    length = await page.evaluate(() => data.length);
  await page.evaluate(() => go(0));
  for (let i = 1; i < events.at.length; ++i) {
    await page.click('#next');
    equal(
      ((await page.textContent('#what')) + (await page.textContent('#why'))).replaceAll('\u00a0', ' '),
      events.text[i] + events.why[i],
      'the caption of the next event',
    );
  }
  await page.click('#back');
  equal(await now(), events.at.at(-2), 'the event before');
  await page.click('#marks button >> nth=0');
  check(events.mark[events.at.indexOf(await now())], 'a name on the time axis leads to its event');
  const axis = await page.locator('#slider').boundingBox();
  await page.mouse.click(axis.x + axis.width / 2, axis.y + 40);
  check(Math.abs((await now()) - length / 2) < length / 200, 'a click on the time axis leads there');
  await page.selectOption('#speed', '10');
  await page.click('#play');
  const from = await now();
  await page.waitForFunction(before => state.now > before + 5e5, from);
  await page.click('#play');
  const stopped = await now();
  await page.waitForTimeout(60);
  equal(await now(), stopped, 'where a film stands that was paused');
  await page.click('summary');
  await page.click('details a >> nth=2');
  await page.waitForFunction(at => state.now === at, events.at[2]);
}

async function check_keys(page) {
  const get = what => page.evaluate(what),
    press = key => page.keyboard.press(key),
    {at} = await get(() => data.events);
  await get(() => document.activeElement.blur());
  for (const [key, what, expected] of [
    ['Home', () => state.now, 0],
    ['ArrowRight', () => state.now, at[1]],
    ['ArrowLeft', () => state.now, at[0]],
    ['End', () => state.now, await get(() => data.length)],
    ['-', () => state.speed, 3],
    ['+', () => state.speed, 10],
  ]) {
    await press(key);
    equal(await get(what), expected, `after the key ${key}`);
  }
  await press('Home');
  await press('Space');
  await page.waitForFunction(() => state.now > 1e5);
  await press('Space');
  equal(await page.textContent('#play'), 'Play', 'the button of a paused film');
}

const view_of = page => page.evaluate(() => ({from: view.from, until: view.until, length: view_length(), now: state.now}));
const near = (is, expected, slack, what) => check(Math.abs(is - expected) <= slack, `${what}: ${is} instead of ${expected}`);

// A failover of five seconds in a film of ten minutes: with the mouse and the keyboard.
async function check_zoom(page) {
  equal((await page.textContent('h1')).replaceAll('\u00a0', ' '), 'camunda-three-zones: Zone a is lost', 'the title');
  const first = await view_of(page),
    line = await page.locator('#slider').boundingBox(),
    controls = await page.locator('.controls').boundingBox();
  check(first.from < 200e6 && first.until > 205e6 && (5e6 / first.length) * line.width > 500, `at first the view is ${JSON.stringify(first)}`);
  check(controls.y + controls.height <= 900, 'the controls are below the first screen');
  const marks = await page.locator('#marks button').allTextContents();
  equal(marks.map(mark => mark.split(' ')[0]).join(), 'zone,noticed,writable', 'the names on the zoomed time line');

  await page.click('#zoom-all');
  equal((await view_of(page)).length, 600e6, 'the view of the whole film');
  equal(await page.textContent('#zoom-span'), 'Zoom to the failover', 'the button');
  await page.click('#zoom-span');
  equal(JSON.stringify(await view_of(page)), JSON.stringify({...first, now: 200e6}), 'the view after one click');
  await page.mouse.click(line.x + line.width / 2, line.y + 40);
  near((await view_of(page)).now, first.from + first.length / 2, first.length / 200, 'a click on the zoomed time line');

  await page.mouse.move(line.x + 8 + (line.width - 16) / 4, line.y + 40);
  await page.mouse.wheel(0, -480);
  await page.waitForFunction(length => view_length() < length, first.length);
  const closer = await view_of(page);
  near(closer.length, first.length / 4, 10, 'the view after the wheel');
  near(closer.from + closer.length / 4, first.from + first.length / 4, first.length / 500, 'the instant under the pointer');
  await page.mouse.wheel(line.width, 0);
  await page.waitForFunction(until => Math.abs(view.from - until) < 1e4, closer.until);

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
  check(await page.evaluate(() => in_view(state.now)), 'the view does not follow the events');

  const whole = await page.locator('#position').boundingBox();
  await page.mouse.click(whole.x + whole.width / 2, whole.y + 25);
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
      device.send('Input.dispatchTouchEvent', {type, touchPoints: offsets.map((x, id) => ({x: line.x + line.width / 2 + x, y: line.y + 40, id}))}),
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

const browser = await launch();
async function check_film(name, width, theme) {
  const page = await open(browser, film(name), {width, theme});
  if (name === 'zone') await (width > 600 ? check_zoom(page) : check_touch(page));
  if (name === 'outage') await check_spans(page);
  await check_canvases(page);
  await check_rows(page);
  await check_layout(page);
  await check_accessibility(page);
  if (name === 'crash') {
    await check_mouse(page);
    await check_keys(page);
    await check_keyboard(page);
    await check_layout(page);
  }
  await page.context().close();
}
for (const name of readdirSync(folder)
  .filter(file => file.endsWith('.html'))
  .map(file => file.slice(0, -5)))
  await Promise.all([check_film(name, 1280, 'light'), check_film(name, 390, 'dark')]);
await check_speed(await open(browser, film('many')));
const page = await open(browser, film('crash'));
await page.goto(page.url() + '#t=7.5');
await page.waitForFunction(() => state.now === 7.5e6);
await browser.close();
finish();
