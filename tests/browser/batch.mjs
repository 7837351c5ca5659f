// The page of a batch: node batch.mjs PAGE. Its scenarios are those of batch_test.sh.
import {check_accessibility, check_keyboard, check_layout, finish, is, launch, open, shows, texts} from './browser.mjs';

const browser = await launch();
for (const look of [{width: 1280}, {width: 380, theme: 'dark'}]) {
  const page = await open(browser, process.argv[2], look);
  await shows(page, 'h1', /^3 scenarios: .*1 with an error$/);
  is(page, await texts(page, '#figures td:first-child'), ['<b>bad.yaml', 'etcd-three-zones', 'etcd-five-nodes'], 'the rows');
  await shows(page, '#findings td', /^<b>bad.yaml:\d+:\d+: /);
  await shows(page, '#losses td', /^\d+ % for \d+ s$/);
  await check_keyboard(page);
  await page.locator('#details summary').first().click();
  await shows(page, '#details li', /^Availability.*depending on the failure rates/);
  await check_layout(page);
  await check_accessibility(page);
  await page.getByRole('button', {name: 'Cost'}).click();
  is(page, await texts(page, '#figures td:first-child'), ['etcd-three-zones', 'etcd-five-nodes', '<b>bad.yaml'], 'the rows by their cost');
}
await browser.close();
finish();
