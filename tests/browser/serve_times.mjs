// The browser of bench/serve.py: node serve_times.mjs URL. For each line "BROKERS PARTITIONS" of its input, it prints [seconds, scenario].
import {createInterface} from 'node:readline';
import {launch} from './browser.mjs';
import {open_served, settled} from './served.mjs';

const browser = await launch(),
  page = await open_served(browser, process.argv[2]);

// From the change of two fields until the frame with the new figures and their differences is painted.
function timed_change([brokers, partitions]) {
  const start = performance.now();
  for (const [name, value] of Object.entries({partitions, brokers})) {
    const input = Object.assign(document.getElementById(`design-${name}`), {value});
    input.dispatchEvent(new Event('change'));
  }
  return new Promise(done => {
    const painted = () => done([(performance.now() - start) / 1000, kept.shown.text]);
    session.addEventListener('compared', () => requestAnimationFrame(() => setTimeout(painted)), {once: true});
  });
}

for await (const line of createInterface({input: process.stdin})) {
  const result = await page.evaluate(timed_change, line.split(' '));
  await settled(page);
  console.log(JSON.stringify(result));
}
await browser.close();
