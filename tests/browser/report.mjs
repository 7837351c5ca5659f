// Opens reports: node report.mjs REPORT.html[=RESULT.json]... With a result, the page must show its figures.
import {readFileSync} from 'node:fs';
import {check, check_accessibility, check_keyboard, check_layout, finish, is, launch, open, shows} from './browser.mjs';

const open_tables = page =>
  page.evaluate(() =>
    document.querySelectorAll('details').forEach(one => {
      one.open = true;
    }),
  );

// The data that each section of the page shows, and sums that the page adds up itself.
function sources(data, answer) {
  const {run, causes = {}, clusters = [{}], incident, bill} = answer,
    metrics = Object.entries(run.metrics),
    rest = (rows, key, from) => rows.slice(from).reduce((sum, row) => sum + row[key], 0);
  const of = (...names) => Object.fromEntries([...Object.entries(causes), ...metrics].filter(([name]) => names.some(one => name.includes(one))));
  const prefix = clusters[0].prefix ?? '',
    down = run.metrics[prefix + 'downtime.minutes_per_year']?.value,
    counted = Object.values(of(prefix + 'downtime.share')).map(share => share.value),
    shares = counted.length > 0 ? counted : (causes.attribution?.rows ?? []).map(row => row.trigger),
    minutes = shares.map(share => ({value: share * down})).sort((a, b) => b.value - a.value),
    items = [...(bill?.items.rows ?? [])].sort((a, b) => b.amount - a.amount);
  const levels = [clusters[0].promise, run.metrics['uptime.promise']?.value].map(level => (1 - level) * 525960),
    basis = clusters[0].explained_minutes,
    summary = [answer.answer, answer.availability, answer.version_note, of('downtime.minutes', 'uptime'), levels];
  return {
    '': [...summary, data.designs],
    paper: [data.paper],
    'answer-of-all': [data.designs?.answer],
    'answer-of-one': [...summary, data.designs?.dimensions],
    places: [clusters[0].places, answer.picture, of('throughput', 'failover', 'survival')],
    downtime: [of('attribution', 'downtime.share', 'improvements', 'protection'), minutes, rest(minutes, 'value', 7), down, basis],
    load: [
      of('capacity', 'latency', 'throughput'),
      clusters[0].latency,
      clusters[0].demand,
      incident,
      incident && 100 - (100 * incident.total.completed) / incident.total.offered,
    ],
    cost: [bill, answer.not_billed, rest(items, 'amount', 10)],
    designs: [data.designs, data.designs?.rows.length],
    trust: [of('tornado', 'downtime'), run, answer.assumptions, answer.warnings, answer.commands, basis],
  };
}

// Every number of three digits or more must be one of its section's data, in a unit in which people read it.
function check_numbers(texts, data, name) {
  const factors = [1, 100, 1000, 60, 1 / 60, 1 / 3600, 1 / 86400],
    numbers_in = text => text.match(/\d[\d,]*(\.\d+)?/g)?.map(one => one.replaceAll(',', '')) ?? [];
  const known = Object.fromEntries(
    Object.entries(sources(data, data.answers[data.paper?.first ?? 0])).map(([section, source]) => {
      const values = [],
        words = new Set();
      (function collect(value) {
        if (typeof value === 'number') values.push(Math.abs(value));
        if (typeof value === 'string') numbers_in(value).forEach(one => words.add(one));
        if (value && typeof value === 'object')
          Object.entries(value).forEach(([key, inner]) => {
            collect(key);
            collect(inner);
          });
      })(source);
      return [section, {values, words}];
    }),
  );
  const is_known = (number, {values, words}) => {
    const decimals = number.split('.')[1]?.length ?? 0;
    return (
      words.has(number) ||
      values.some(
        value =>
          factors.some(factor => Math.abs(value * factor - number) <= 0.500001 / 10 ** decimals) || // A tie may be rounded either way.
          (value > 0 && value < 1 && +(1 / value).toPrecision(2) === +number),
      )
    );
  };
  const odd = texts.filter(({section, text}) =>
    numbers_in(text).some(one => one.replace('.', '').replace(/^0+/, '').length > 2 && !is_known(one, known[section])),
  );
  check(
    odd.length === 0,
    `${name}: ${odd.length} texts have numbers that are not in the data: ${odd
      .slice(0, 5)
      .map(one => `${one.section}: ${one.text}`)
      .join(' | ')}`,
  );
}

// The picture has all programs, also those inside the brokers and those that others run. The assumed task stands next to the load.
async function check_components(page) {
  await shows(page, '#places .zone .parts li', /Connectors$/, /Optimize$/);
  await shows(page, '#places .other-parts li', /^Operate$/, /^Tasklist$/, /^(Elasticsearch|OpenSearch)$/);
  await shows(page, '#places h3 + div tr', /^User tasks99\.\d+ %\d+ min$/, /^Login99/);
  await shows(page, '#load h2, .meaning li', /^Throughput: .* needed, assuming one task per process\.$/, /\/s needed, assuming one task per process$/);
}

// The page's data are those of the result file, and the numbers that can be read are those of the data.
async function check_figures(page, result) {
  const data = await page.evaluate(() => JSON.parse(document.getElementById('data').textContent));
  await open_tables(page);
  const texts = await page.evaluate(() =>
    [...document.querySelectorAll('h1, h2, h3, p, li b, li span, td')]
      .filter(one => !one.querySelector('*') && !one.closest('.track'))
      .map(one => ({section: one.closest('section')?.id ?? '', text: one.textContent})),
  );
  check_numbers(texts, data, page.title_of_test);
  if (page.title_of_test.startsWith('camunda-eks')) await check_components(page);
  if (!result) return;
  is(page, await page.locator('header .key-figures dt').allTextContents(), ['Cost', 'Downtime', 'Quorum loss', 'Throughput'], 'the tiles');
  await shows(page, 'header .losses tr', /^FailureOnce inRequests that failData lost$/, /^zone[\d.]+ (years|months).* for [\d.]+ (s|min|h)/);
  const {metrics} = JSON.parse(readFileSync(result, 'utf8')),
    shown = data.answers[0].run.metrics;
  for (const [name, metric] of Object.entries(metrics))
    for (const part of ['value', 'low', 'high', 'unit'])
      check(shown[name]?.[part] === metric[part], `${page.title_of_test}: ${name} is ${shown[name]?.[part]}, not ${metric[part]}`);
  const headline = await page.textContent('h1'),
    uptime = metrics['uptime.all'].value * 100,
    said = headline.match(/[\d.]+/)?.[0];
  check(
    said && Math.abs(+said - uptime) < 10 ** -said.split('.')[1].length,
    `${page.title_of_test} says "${headline}", but the uptime is ${uptime} %`,
  );
}

// By mouse and by keyboard: places are lost and restored, tables open, scenarios and clusters change. designs.mjs tests the chart of designs.
async function check_controls(page) {
  const name = page.title_of_test,
    places = page.locator('.place > button'),
    meaning = page.locator('.meaning');
  if ((await places.count()) > 0) {
    const before = await meaning.textContent();
    await places.first().click();
    check(
      (await places.first().getAttribute('aria-pressed')) === 'true' && (await meaning.textContent()) !== before,
      `${name}: a click does not take a place away`,
    );
    if (name.startsWith('camunda-two-regions-failover'))
      check(
        /back after \d+.min.*Throughput after that: [1-9]/.test(await meaning.textContent()),
        `${name}: the loss of a region does not show the failover`,
      );
    await places.first().press('Enter');
    check((await meaning.textContent()) === before, `${name}: the Enter key does not restore a place`);
    await places.last().press('Space');
    await page.locator('.meaning button').press('Enter');
    check((await meaning.textContent()) === before, `${name}: not all places can be restored`);
  }
  const summary = page.locator('summary').first(),
    is_open = () => summary.evaluate(one => one.parentElement.open);
  await summary.click();
  check(await is_open(), `${name}: a click does not open a table`);
  await summary.press('Enter');
  check(!(await is_open()), `${name}: the Enter key does not close a table`);
  const link = page.locator('nav a').last();
  await link.press('Enter');
  check(page.url().endsWith(await link.getAttribute('href')), `${name}: a link leads nowhere`);
  for (const select of await page.locator('.choose select').all()) {
    const shown = await page.locator('main').textContent();
    await select.focus();
    await page.keyboard.press('ArrowDown');
    check((await page.locator('main').textContent()) !== shown, `${name}: a choice changes nothing`);
  }
}

const browser = await launch();
await Promise.all(
  process.argv.slice(2).map(async argument => {
    const [path, result] = argument.split('=');
    const page = await open(browser, path);
    await check_layout(page);
    await check_keyboard(page);
    await check_controls(page);
    await page.reload();
    await check_figures(page, result);
    await check_accessibility(page);
    await page.context().close();
    const narrow = await open(browser, path, {width: 390, theme: 'dark'});
    await check_layout(narrow);
    await open_tables(narrow);
    await check_layout(narrow);
    await check_accessibility(narrow);
    await narrow.context().close();
  }),
);
await browser.close();
finish();
