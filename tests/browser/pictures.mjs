// Takes the pictures of the manual: node pictures.mjs FOLDER. pictures.sh writes the pages into that folder, and takes the pictures from it.
import {finish, launch, open} from './browser.mjs';
import {open_served, proposed, start_server, surveyed, user_of} from './served.mjs';

const folder = process.argv[2],
  browser = await launch();

// The chart of a sweep, as the button saves it.
const sweep = await open(browser, `${folder}/sweep.html`, {width: 1200});
const [download] = await Promise.all([sweep.waitForEvent('download'), sweep.getByRole('button', {name: 'Save SVG'}).click()]);
await download.saveAs(`${folder}/sweep.svg`);
const chart = await open(browser, `${folder}/sweep.svg`, {width: 1200});
await chart.locator('svg').screenshot({path: `${folder}/sweep.png`});

// The answer of a scenario, and the loss of a zone.
const report = await open(browser, `${folder}/report.html`, {width: 1200});
await report.getByRole('button', {name: 'Zone b'}).click();
await report.mouse.move(0, 0);
const height = await report.locator('#places details').evaluate(table => table.getBoundingClientRect().top + scrollY);
await report.screenshot({path: `${folder}/report.png`, fullPage: true, clip: {x: 0, y: 0, width: 1200, height}});

// The first page of a decision paper, as it is printed on A4.
const decision = await open(browser, `${folder}/decision.html`, {width: 794});
await decision.emulateMedia({media: 'print'});
await decision.locator('#paper .sheet').first().evaluate(sheet => (sheet.style.padding = '12mm'));
await decision.locator('#paper .sheet').first().screenshot({path: `${folder}/paper.png`});

const drill = await open(browser, `${folder}/drill.html`, {width: 1000});
await drill.locator('figure').screenshot({path: `${folder}/drill.png`});

// Both films as they open on a laptop, down to their legends.
for (const name of ['film', 'side-by-side']) {
  const film = await open(browser, `${folder}/${name}.html`, {width: 1366, height: 768}),
    end = await film.locator('.controls').evaluate(controls => controls.getBoundingClientRect().bottom + 10);
  await film.screenshot({path: `${folder}/${name}.png`, fullPage: true, clip: {x: 0, y: 0, width: 1366, height: end}});
}

// The page of nines serve after a few changes.
const served = await open_served(browser, `${await start_server()}#from=etcd-three-zones&target=99.99%25`, {width: 1366, height: 768});
for (const values of [{'Zones in each': '2'}, {'Zones in each': '3'}, {Members: '5'}]) await user_of(served).fill('.sidebar > .fields', values);
await served.evaluate(() => document.activeElement.blur());
await surveyed(served);
await proposed(served);
await served.screenshot({path: `${folder}/serve.png`});

await browser.close();
finish();
