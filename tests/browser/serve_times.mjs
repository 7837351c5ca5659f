// The browser of bench/serve.py: node serve_times.mjs URL. For each line "BROKERS PARTITIONS" of its input, it prints [seconds, scenario].
import {createInterface} from 'node:readline';
import {launch} from './browser.mjs';
import {open_served, proposed, settled} from './served.mjs';

const browser = await launch(),
  page = await open_served(browser, process.argv[2]);
await page.evaluate(() => void (known_designs.get = () => null)); // Each round must reach the server.

// From the change of a field until the frame with the new figures and their differences is painted.
function timed_change([name, value]) {
  const start = performance.now();
  Object.assign(document.getElementById(`design-${name}`), {value}).dispatchEvent(new Event('change'));
  return new Promise(done => {
    const painted = () => done([(performance.now() - start) / 1000, kept.shown.text]);
    session.addEventListener('compared', () => after_paint(painted), {once: true});
  });
}

for await (const line of createInterface({input: process.stdin})) {
  const [brokers, partitions] = line.split(' ');
  if ((await page.locator('#design-partitions').inputValue()) !== partitions) await page.evaluate(timed_change, ['partitions', partitions]);
  await settled(page);
  const result = await page.evaluate(timed_change, ['brokers', brokers]);
  await proposed(page); // The search for changes must not run while the command is timed.
  console.log(JSON.stringify(result));
}
await browser.close();
