// Jobs of people with a cluster of their own. Most end with a design that works and a paper, without the text editor.
// node serve_jobs.mjs [firefox]
import {readFileSync} from 'node:fs';
import {check, check_accessibility, check_layout, finish, is, launch, launch_firefox, shows, texts} from './browser.mjs';
import {open_start, proposed, settled, start_server, tiles, user_of} from './served.mjs';

const browser = await (process.argv[2] === 'firefox' ? launch_firefox() : launch()),
  url = await start_server(),
  own_file = name => readFileSync(new URL(`own/${name}`, import.meta.url), 'utf8'),
  verdict = page => texts(page, '#design .verdict').then(([text]) => text);

async function apply_first_change(page) {
  check((await verdict(page)).startsWith('✗'), `${page.title_of_test}: there is no ✗ to remove`);
  await proposed(page);
  await page.locator('.steps li button').first().click();
  await settled(page);
}

async function paper_of(page, view) {
  const paper = page.frameLocator(`#${view} iframe`);
  await paper.locator('#paper h1').waitFor();
  return paper;
}

async function ends_well(page, {tab}, headline) {
  await tab('Design');
  check(!/^[✗?]/.test(await verdict(page)), `${page.title_of_test}: ${await verdict(page)}`);
  is(page, await texts(page, '#design .summary .alarms li'), [], 'alarms');
  await tab('Compare');
  await shows(await paper_of(page, 'compare'), '#paper h1', headline);
}

async function two_data_centres(page, user) {
  await user.press('On-premises');
  await user.press('Get advice');
  await shows(page, '#advice-sites-about', /Name your data centres/);
  await user.fill('#advise', {
    'Data centres': 'berlin, hamburg',
    'Halls in each': '2',
    'Round trip between them': '4ms',
    'vCPUs of a machine': '16',
    'Memory of a machine': '64GiB',
    'Price of a machine': '400 EUR',
    Availability: '99.9%',
    'Data loss (RPO)': '0s',
  });
  await user.press('Get advice');
  await shows(await paper_of(page, 'advise'), '#paper h1', /^Recommended: two sites/);
  await ends_well(page, user, /^Advice: ✓/);
  is(page, await page.locator('[id="design-rtt:berlin,hamburg"]').inputValue(), '4ms', 'the round trip of the design');
  await user.tab('Start');
  await user.press('Camunda');
  is(page, await page.locator('#advice-place').inputValue(), 'own', 'the requirements after a look at an example');
}

async function helm_values(page, user) {
  await user.paste(own_file('values.yaml'));
  await page.locator('.finding.obstacle').getByRole('button', {name: 'Set it yourself'}).click();
  await shows(page, '.finding.obstacle label', /^Disk size/, /^Disk type/);
  await proposed(page);
  await shows(page, '.finding.obstacle .changes', /^Disk iops \(brokers\): 500\/s → 1000\/s$/);
  await shows(page, '.assumptions summary', /12 nodes/);
  await page.locator('.assumptions summary').click();
  await page.evaluate(() => scrollTo(0, 0)); // Otherwise text may lie under the tabs.
  await check_layout(page);
  await check_accessibility(page);
  const [before] = await tiles(page);
  await user.fill('.assumptions', {'Nodes (brokers)': '9'});
  check((await tiles(page))[0] !== before, 'the bill is still that of the assumed nodes');
  is(page, await texts(page, '.assumptions summary:has-text("12 nodes")'), [], 'the assumption that was replaced');
  await apply_first_change(page);
  await shows(page, '.tiles .change', /^\d+ USD more$/); // Disks without a price would be the cheapest.
  await user.fill('#design', {'Name of this design': 'Larger disks'});
  await ends_well(page, user, /^Cheapest that works: Larger disks/);
  is(page, await texts(page, '.compared .board .label'), ['What I have', 'Larger disks'], 'the candidates');
  await shows(page, '.compared summary', /^\d+ figures are the same for all$/);
  await shows(page, '.compared tr', /^Verdict✗.*IOPS/, /^Zone fails/);
  await shows(page, '.compared .alarms li', /^Assumed for What I have and Larger disks.*the region eastus/);
}

async function strimzi(page, user) {
  await user.paste(own_file('strimzi.yaml'));
  await shows(page, '#design h1', /kafka-4: 6 brokers.*12 partitions, 1 replica/);
  await shows(page, '.tiles > div', /^Without a zone▲0 MB\/s/);
  is(page, (await page.locator('#design').innerText()).split('every restart of a broker').length - 1, 1, 'how often the alarm appears');
  await page.locator('.finding.lost_data').getByRole('button', {name: 'Set it yourself'}).click();
  await user.fill('#findings', {Replicas: '3'});
  await user.fill('.sidebar > .fields', {'Minimum in sync': '2', 'Zones in each': '3'});
  await shows(page, '.losses .was.good', /was all, no backup/);
  await shows(page, '.tiles .change', /^Better: was 0 MB\/s/);
  await ends_well(page, user, /^Cheapest: What I have/);
}

async function kafka(page, user) {
  await user.press('Kafka');
  await user.fill('.sidebar > .fields', {Load: '20MB/s'});
  await shows(page, '.deciding label', /^Disk size/, /^Retention$/);
  await apply_first_change(page);
  await ends_well(page, user, /^Design C/);
  await user.tab('Advise');
  const form = ['profile', 'region', 'load'].map(name => page.locator(`#advice-${name}`).inputValue());
  is(page, await Promise.all(form), ['kafka-4', 'us-east-1', '20MB/s'], 'the form of the advice');
}

async function own_against_advice(page, user) {
  await user.press('Camunda');
  await user.fill('.sidebar > .fields', {Region: 'eu-central-1', Load: '20,000/day', 'Tasks per instance': '10'});
  await shows(page, '.tiles .note', /0\.694 needed/);
  await user.tab('Advise');
  await user.fill('#advise', {'Budget a month': '2500EUR', 'Data must stay in': 'eu'});
  await user.press('Get advice');
  await paper_of(page, 'advise');
  await shows(page, '.tiles .note', /^the load is 0\.694$/);
  await shows(page, '.tiles .change', /^[\d,]+ EUR more/);
  await user.press('Compare with my designs');
  await paper_of(page, 'compare');
  await user.press('Advice');
  await ends_well(page, user, /^Recommended/);
  is(page, await texts(page, '.compared .board .label'), ['My design', 'Advice'], 'the candidates');
  await shows(page, '.compared tr', /^Cost[^U]* EUR[^U]* EUR/);
}

async function growth(page, user) {
  await user.press('Camunda');
  await user.fill('.sidebar > .fields', {Region: 'eu-central-1', Load: '20,000/day', 'Tasks per instance': '10'});
  await shows(page, '.tiles .note', /0\.694 needed/);
  await user.tab('Advise');
  await user.fill('#advise', {'Growth in a year': '60%'});
  await user.press('Get advice');
  await paper_of(page, 'advise');
  await user.press('Change this design further');
  await shows(page, '#design .remarks .assumed', /20,000 instances a day now, and 32,000 .* after a year/);
  await user.tab('Compare');
  const paper = await paper_of(page, 'compare');
  await shows(paper, '#paper .required', /20,000 instances a day now, and 32,000 .* after a year/);
  await shows(paper, '#paper .answers', /Advice costs .* in year 2 and .* in year 3/);
}

// The brokers meet the target, but cuts between the sites fail more requests than it allows.
async function three_sites(page, user) {
  await user.paste(own_file('sites.yaml'));
  await shows(page, '#design .verdict', /^✓ It meets every requirement.*\. But fewer than 99.95\s% of the requests succeed\.$/);
  await shows(page, '.tiles .poor .value', /^99\.9[0-4]/);
  await proposed(page);
  await shows(page, '.causes .hint', /link failures between sites/);
  check(!/zone|region|hall/.test((await texts(page, '.failures td, .failures th')).join(' ')), 'a hall has a row next to its site');
}

for (const job of [three_sites, two_data_centres, helm_values, strimzi, kafka, own_against_advice, growth]) {
  const page = Object.assign(await open_start(browser, url, {width: 1366, height: 768}), {title_of_test: job.name});
  await job(page, user_of(page));
  await page.close();
}
await browser.close();
finish();
