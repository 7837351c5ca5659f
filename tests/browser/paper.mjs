// The decision paper: node paper.mjs FOLDER CHECK... report_test.sh and report_long.sh write the pages into that folder.
import {changed_page, check, check_layout, finish, is, launch, open, shows, texts} from './browser.mjs';

const [folder, ...wanted] = process.argv.slice(2),
  browser = await launch();

// Prints the page without some of its parts.
async function printed_pages(page, hidden) {
  const hide = display => page.evaluate(([parts, value]) => document.querySelectorAll(parts).forEach(one => (one.style.display = value)), [hidden, display]);
  await hide('none');
  const pdf = (await page.pdf({preferCSSPageSize: true})).toString('latin1');
  await hide('');
  check(/\/MediaBox \[0 0 59[45][.\d]* 84[12][.\d]*\]/.test(pdf), `${page.title_of_test} is not printed on A4`);
  return pdf.match(/\/Type \/Page\b/g).length;
}

async function check_pages(page, least_points) {
  is(page, await printed_pages(page, 'script'), 3, 'the printed pages of the paper');
  const points = await page.$$eval('.sheet', sheets => sheets.map(sheet => parseFloat(sheet.style.getPropertyValue('--printed'))));
  check(points.length === 3 && points.every(size => size >= least_points), `${page.title_of_test}: the paper is printed in ${points} points`);
}

const row = (page, label) => texts(page, `.whole tr:has(> th:text-is("${label}")) td`);
async function row_says(page, label, ...patterns) {
  const cells = await row(page, label);
  check(
    patterns.every((pattern, i) => pattern.test(cells[i])),
    `${page.title_of_test}: the row "${label}" is ${cells.join(' | ')}`,
  );
}

async function advice() {
  const page = await open(browser, `${folder}/advice.html`);
  await check_pages(page, 8);
  await shows(page, '#paper h1', /^Recommended: 3 zones$/);
  await shows(page, '#paper .lead', /^Run 3 brokers in 3 zones of us-east-1/);
  await shows(page, '#paper .alarms li', /The whole installation has \d+ machines and costs [\d,]+ USD a month, or [\d,]+ USD a year\./);
  await shows(page, '#paper dd', /^100 instances\/s\. The design must sustain peaks of 125\/s, or 154\/s with the safety margin\. Each process is assumed to have one task$/, /^1,200 USD a month$/, /24x7 on-call staff/);
  await shows(page, '#paper .title', /^Camunda 8\.9 for 100 instances\/s in Virginia \(us-east-1\) on AWS$/);
  await row_says(page, 'Verdict', /^✓ met, but some clients need 2\.6 minRecommended/);
  await row_says(page, 'Cost a month, only the brokers', /^\d+ USD[\d,]+ USD a year$/);
  await row_says(page, 'Region destroyed', /^all fail for [\d.]+ (min|h) \(restore\)up to 24 h of data lost$/);
  is(page, await page.locator('.whole td:nth-child(2) .bad').count(), 0, 'red figures of a design that misses nothing');
  await shows(page, '#paper .area > b', /^Region us-east-2$/);
  await shows(page, '#paper .area li', /^Backups$/, /^Broker$/, /Elasticsearch$/, /Connectors$/);
  await shows(page, '#paper .pair td', /m7i\.xlarge/, /^User tasks$/);
  await shows(page, '#paper .foot', /on \d{4}-\d\d-\d\d\. Calculated by nines \d.* Catalogue prices from \d{4}-\d\d-\d\d.*Page 2 of 3$/);
}

async function both() {
  const page = await open(browser, `${folder}/both.html`);
  await check_pages(page, 8);
  await page.evaluate(() => document.body.classList.add('with-details'));
  is(page, await printed_pages(page, 'script'), 3 + (await printed_pages(page, '#paper')), 'the pages of the paper and the details');
  await shows(page, '#paper h1', /^Recommended: three-zones, for \d+ USD a month$/);
  is(page, await texts(page, '.whole thead th'), ['three-zones', 'one-zone'], 'the columns');
  await row_says(page, 'Verdict', /^✓ metRecommended/, /^✗ not metIt misses an availability of at least 99\.985 % by .* a year\.$/);
  is(page, await texts(page, '#paper .board .label'), ['one-zone', 'three-zones'], 'the rows of the board');
  await row_says(page, 'Zone destroyed', /^\d+ % fail for [\d.]+ s; jobs wait [\d.]+ min$/, /all data lost$/);
  await shows(page, '.whole .group', /No data is lost unless a cell says so\.$/);
  await row_says(page, 'Region destroyed', /\(restore\)up to 6 h of data lost$/, /all data lost$/);
  is(page, await page.locator('.choose option:checked').textContent(), 'three-zones', 'the design in the details');
}

// Every text is long and looks like markup, and there are four options.
async function long_texts() {
  const markup = '<img src=x></script><b>bold</b> ',
    changed = value =>
      typeof value === 'string'
        ? markup + value
        : Array.isArray(value)
          ? value.map(changed)
          : value !== null && typeof value === 'object'
            ? Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, changed(inner)]))
            : value;
  changed_page(`${folder}/both.html`, `${folder}/long.html`, data => {
    const paper = (data.paper = changed(data.paper));
    paper.alarms = paper.sentences = paper.notes = Array(9).fill(markup.repeat(30));
    for (const list of [paper.options, ...[...paper.figures, ...paper.losses].map(one => one.cells)]) list.push(...list);
  });
  const page = await open(browser, `${folder}/long.html`, {width: 390});
  await check_pages(page, 4.5); // The type stops shrinking at 4 points.
  await check_layout(page);
  is(page, await page.locator('#paper img, #paper b:text-is("bold")').count(), 0, 'elements from texts');
  for (const part of ['h1', '.board .label', 'thead th', '.parts li', '.bill td', 'dd']) await shows(page, `#paper ${part}`, /<img src=x><\/script>/);
  await shows(page, '#paper .alarms li', /^The details have 5 more alarms\.$/);
}

async function sites() {
  const page = await open(browser, `${folder}/sites.html`);
  await check_pages(page, 8);
  await shows(page, '#paper h1', /^Recommended: two sites and a small third$/);
  is(page, await texts(page, '.whole thead th'), ['Two sites and a small third', 'Two sites', 'Backups elsewhere', 'A warm standby'], 'the columns');
  await row_says(page, 'Site destroyed', /^\d+ % fail for [\d.]+ min; jobs wait [\d.]+ min$/, /\(failover\)/, /of data lost$/);
  await shows(page, '#paper .area > :is(b, span)', /^Site leipzig$/, /^Hall 1$/);
  check(!(await texts(page, '#paper th, #paper .area')).some(text => /\b(zone|region)/i.test(text)), 'own sites are called regions or zones');
}

await Promise.all(wanted.map(name => ({advice, both, long_texts, sites})[name]()));
await browser.close();
finish();
