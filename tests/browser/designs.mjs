// The chart and the table of designs: node designs.mjs FOLDER. report_test.sh writes the pages into that folder.
import {readFileSync} from 'node:fs';
import {changed_page, check, check_layout, finish, is, launch, open, shows, texts} from './browser.mjs';

const folder = process.argv[2],
  browser = await launch();

async function opened(name, options) {
  const page = await open(browser, `${folder}/${name}.html`, {width: 1200, ...options});
  await page.waitForSelector('.figure svg');
  return page;
}
const choose = (page, menu, label) => page.locator(`label:has(> span:text-is("${menu}")) select`).selectOption({label});
const points = page => page.locator('.panel').first().locator('.point').count();

// The chart fits on the screen of a laptop, with its legend above the panels. board.mjs checks the first screen.
async function check_chart_fits(page) {
  const chart = await page.locator('.figure svg').boundingBox(),
    legend = await page.locator('.figure .key').first().boundingBox(),
    panel = await page.locator('.panel').first().boundingBox();
  check(chart.height <= 680, `${page.title_of_test}: the chart is ${chart.height} pixels high`);
  check(legend.y <= panel.y, `${page.title_of_test}: the legend is below the chart`);
  await check_layout(page);
}

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', {name: button}).click()]);
  return readFileSync(await download.path(), 'utf8');
}

// What a program that reads the saved SVG finds in it.
const read_svg = (page, text) =>
  page.evaluate(source => {
    const picture = new DOMParser().parseFromString(source, 'image/svg+xml');
    return {
      elements: [...new Set([...picture.querySelectorAll('*')].map(one => one.localName))],
      texts: [...picture.querySelectorAll('text')].map(one => one.textContent),
      points: picture.querySelector('.panel')?.querySelectorAll('.point').length,
    };
  }, text);

// Writes a copy of a page with changed data.
function changed(name, copy, change) {
  changed_page(`${folder}/${name}.html`, `${folder}/${copy}.html`, data => change(data.designs));
  return copy;
}

// The page has the terminal's columns. The cheapest design has one zone, so the headline names another one too.
async function check_scorecard(page, printed) {
  await shows(page, 'header p', /^A zone outage takes this cluster down for [\d.]+ h\. The cheapest design that survives a zone outage is .*, which costs \d+ USD more per month\.$/);
  const cells = await page.$$eval('#designs :is(.scores, .design-losses) table', tables =>
    tables.flatMap(table => [...table.querySelectorAll('th button')].map((title, i) => [title.textContent, table.querySelector('tr.chosen').cells[i].textContent])),
  );
  const best = new Map(cells.map(([title, text]) => [title, text.replaceAll('\u00a0', ' ')])),
    [shared] = await texts(page, '#designs .shared'),
    words = printed.replace(/\s+/g, ' ');
  check(/^all for [\d.]+ h$/.test(best.get('Zone fails')), `the table says of a lost zone: ${best.get('Zone fails')}`);
  for (const title of await page.evaluate(() => all_scores.map(score => score.title))) {
    const text = best.get(title) ?? shared.match(new RegExp(` ${title}: (.*?)\\.( |$)`))?.[1];
    check(words.includes(text), `the terminal does not print the page's "${title}": ${text}`);
  }
  const headings = printed.split('\n').filter(line => /^ +brokers +replicas +zones /.test(line)),
    titles = headings.flatMap(line => line.trim().split(/  +/).slice(3)).filter(title => title !== 'Choice');
  // Of a heading in two lines, this is the second one.
  is(page, titles.filter(title => ![...best.keys()].some(own => own.endsWith(title))), [], "the terminal's columns that the page lacks");
  check(titles.length >= 10, `the terminal has the columns ${titles}`);
}

async function sweep() {
  const page = await opened('sizes', {theme: 'dark'});
  await check_chart_fits(page);
  is(page, await texts(page, '.panel-title'), ['Downtime', 'Infrastructure quorum losses', 'Throughput'], 'the panels');
  await shows(page, '.figure text', /^Cost, USD a month$/, /^99\.95 % allows 263 min$/, /^100\/s needed$/, /: Cheapest/, /: Survives a zone$/);
  is(page, await points(page), 25, 'the points');
  await check_scorecard(page, readFileSync(`${folder}/sizes.txt`, 'utf8'));

  await page.locator('.point[tabindex="0"]').focus();
  const first = await page.textContent('.card');
  await page.keyboard.press('ArrowRight');
  check(/Downtime/.test(first) && (await page.textContent('.card')) !== first, 'an arrow key does not go to the next design');
  await page.keyboard.press('Escape');
  await page.locator('.figure').evaluate(chart => chart.scrollIntoView({block: 'end'}));
  await page.locator('.panel').last().locator('.point').last().dispatchEvent('mouseenter');
  const card = await page.locator('.card').boundingBox();
  check(card.y >= 0 && card.y + card.height <= page.viewportSize().height, 'the card of a low point leaves the screen');
  await page.locator('.panel').last().locator('.point').last().dispatchEvent('mouseleave');
  is(page, (await texts(page, '.axes option')).filter(name => /\w[._]\w/.test(name)), [], 'raw names in the menus');

  await page.locator('.scores th button', {hasText: 'Cost'}).click();
  await page.locator('.scores th button', {hasText: 'Cost'}).click();
  await page.locator('.scores').getByRole('button', {name: 'Show all 25 rows'}).click();
  const column = (await texts(page, '.scores th button')).indexOf('Cost') + 1,
    costs = (await texts(page, `.scores td:nth-child(${column})`)).map(text => +text.replace(/,| USD$/g, ''));
  check(costs.length === 25 && costs.every((cost, i) => i === 0 || cost <= costs[i - 1]), `the table is not sorted by cost: ${costs}`);

  const shortlist = await page.evaluate(() => designs.counts.shortlist);
  await page.getByLabel('Only the shortlist').check();
  is(page, [await points(page), (await texts(page, '.figure .name')).length], [shortlist, shortlist], 'the shortlist and its names');
  await page.getByLabel('Only the shortlist').uncheck();
  await choose(page, 'Expectations', 'Not met');
  is(page, await points(page), 9, 'the designs that miss an expectation');
  await choose(page, 'Brokers', '1');
  await shows(page, '.figure text', /^No design to show$/);
  await choose(page, 'Expectations', 'All');
  await choose(page, 'Brokers', '3');
  is(page, [await points(page), await page.locator('.scores tbody tr').count()], [6, 6], 'the designs with 3 brokers');

  const [head, ...rows] = (await saved(page, 'Save CSV')).trimEnd().split('\n');
  check(
    head.startsWith('brokers,cluster.replication,') && head.includes(',downtime.minutes_per_year,downtime.minutes_per_year.low,') && /,frontier,.*,shortlist,/.test(head),
    `the columns of the CSV: ${head}`,
  );
  check(rows.length === 6 && rows.every(row => row.startsWith('3,')), `the CSV does not follow the filter: ${rows}`);
  const source = await saved(page, 'Save SVG'),
    picture = await read_svg(page, source);
  check(picture.points === 6 && picture.texts.includes('Shown for brokers 3.'), `the SVG does not follow the filter: ${picture.texts}`);
  check(!source.includes('var(') && source.includes('fill="#ffffff"'), 'the SVG depends on the page, or is dark');

  await choose(page, 'Brokers', 'All');
  await choose(page, 'Chart 1', 'Availability');
  await choose(page, 'Chart 2', 'Throughput without a zone');
  await shows(page, '.figure text', /^Availability$/, /^Throughput without a zone$/, /^At least 99\.95 %$/);
  await check_layout(page);
  await choose(page, 'Horizontal axis', 'Replicas');
  await shows(page, '.across-title', /^Replicas$/);
  is(page, await page.locator('.panel').first().locator('.series').count(), 10, 'a line for each combination of brokers and zones');
  await check_layout(page);
}

async function conditions() {
  const page = await opened('rates');
  await check_chart_fits(page);
  await shows(page, '.across-title', /^Zone-outage rate/);
  is(page, await page.locator('.panel').first().locator('.series').count(), 2, 'a line for each design');
  is(page, await page.locator('.panel').first().locator('.chosen').count(), 3, 'a best design for each rate');
  check(!(await texts(page, 'h1, h2, .figure text')).some(text => /Recommended/.test(text)), 'a failure rate is recommended');
  await choose(page, 'Horizontal axis', 'Cost');
  await choose(page, 'Zone-outage rate', '2/year');
  is(page, await points(page), 2, 'the designs at one rate');
  await shows(page, '.note', /^Shown for zone-outage rate 2\/year\.$/);
}

async function equal_prices() {
  const page = await opened('timers');
  await check_chart_fits(page);
  await shows(page, 'h1', /^Recommended: election timeout 1s, for \d+ USD a month$/);
  await shows(page, 'header p', /^Reason: the shortest one of at least 10 round trips \(.*\) that meets every expectation\./);
  await shows(page, '.outside', /Above the chart: 99\.9 % allows 526 min$/);
  await shows(page, '.figure text', /^min a year, not from 0$/);
  await shows(await opened('backups'), '.figure text', /ruled out by an alarm$/);
}

async function user_texts() {
  const page = await opened('texts');
  await check_chart_fits(page);
  await shows(page, '.across-title', /^Partitions$/);
  is(page, await page.locator('img, header b b').count(), 0, 'elements from texts');
  const picture = await read_svg(page, await saved(page, 'Save SVG')),
    drawing = ['svg', 'title', 'rect', 'text', 'tspan', 'g', 'line', 'path', 'circle', 'polygon'];
  is(
    page,
    picture.elements.filter(name => !drawing.includes(name)),
    [],
    'other elements in the SVG',
  );
  check(picture.texts.includes('<img src=x>;@A1') && picture.texts[0].startsWith('<script>'), `the SVG lacks the user's texts: ${picture.texts}`);
  const names = (await saved(page, 'Save CSV'))
    .trimEnd()
    .split('\n')
    .slice(1)
    .map(row => row.split(',')[0]);
  is(page, [...new Set(names)].sort(), ["'=1+1", "<img src=x>;'@A1"], 'formulas in the CSV');
}

async function advice() {
  const page = await opened('advice');
  await check_chart_fits(page);
  await shows(page, '.figure text', /^Off the chart: Budget 1,200 USD →$/, /At least 154\/s$/, /^Outside the chart: \d+ designs above 1,500 USD a month\.$/);
  await shows(page, '#answer-of-all .lines b', /^One zone\?$/);
  await shows(page, '.notes p', /^The search priced [\d,]+ designs\. It computed the availability of only \d+/);
  const near = await points(page);
  await page.getByLabel('Whole range of costs').check();
  check((await points(page)) > near, 'the whole range has no more designs');

  const long = 'This sentence stands for a long text that somebody wrote. '.repeat(12),
    crowded = changed('advice', 'alarms', designs => {
      Object.assign(designs, {question: long});
      designs.answer.alarms = [1, 2, 3, 4, 5].map(number => `Alarm ${number}. ${long}`);
      Object.assign(designs.rows[0], {figures: designs.rows[0].figures.map(() => null), frontier: false, shortlist: false, alarms: ['It is unstable.']});
    });
  const alarmed = await opened(crowded);
  await check_chart_fits(alarmed);
  await shows(alarmed, 'header .alarms', /^Alarm 1\..*All 5 alarms$/);
  is(alarmed, await alarmed.locator('#answer-of-all .alarms li').count(), 5, 'the alarms below the chart');
  await shows(alarmed, '.note', /^Not plotted: 1 design without these figures\.$/);
  await alarmed.setViewportSize({width: 390, height: 900});
  await alarmed.waitForSelector('.figure svg[width="350"]');
  await check_layout(alarmed);
}

await Promise.all([sweep(), conditions(), equal_prices(), user_texts(), advice()]);
await browser.close();
finish();
