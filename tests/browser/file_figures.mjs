// nines.html has the figures of `nines run --method auto`: node file_figures.mjs [NAME...]. Without names, for all that the solver takes of the library.
// Logarithms and sorting differ between the two standard libraries, so sampled figures need only agree within their intervals.
import {spawnSync} from 'node:child_process';
import {check, finish, launch} from './browser.mjs';
import {open_served, start_server} from './served.mjs';

const browser = await launch(),
  page = await open_served(browser, `${await start_server()}#view=take`), // This view makes no request of its own.
  given = process.argv.slice(2),
  names = given.length > 0 ? given : await page.evaluate(() => setup.library.map(one => one.name));

const is_close = (a, b) => a === b || (a !== null && b !== null && Math.abs(a - b) <= 1e-9 * Math.abs(b));
const is_within = (value, {low, high}) => value !== null && (low !== null || high !== null) && (low ?? -Infinity) <= value && value <= (high ?? Infinity);

const run = (library, method) => spawnSync(process.env.NINES, ['run', library, '--method', method, '--format', 'json'], {encoding: 'utf8'});

const counts = {scenarios: 0, figures: 0, equal: 0};
for (const library of names) {
  const {stdout, stderr, status} = run(library, 'exact');
  if (!stdout) {
    check(status === 3, `${library} ends with ${status}: ${stderr}`);
    console.log(`${library} cannot be solved`);
    continue;
  }
  const {answer, errors} = await page.evaluate(asked => ask('design', asked, 'Testing'), {library});
  check(answer, `${library}: ${JSON.stringify(errors)}`);
  if (!answer) continue;
  const {metrics} = JSON.parse(answer.report).answers[0].run;
  ++counts.scenarios;
  for (const [name, native] of Object.entries(JSON.parse(run(library, 'auto').stdout).metrics)) {
    const value = metrics[name]?.value;
    check(is_close(value, native.value) || is_within(value, native), `${library}: ${name} is ${value}, not ${native.value} (${native.low} to ${native.high})`);
    ++counts.figures;
    if (is_close(value, native.value)) ++counts.equal;
  }
}
console.log(`${counts.scenarios} scenarios, ${counts.figures} figures, ${counts.equal} of them equal to nine digits`);
check(counts.scenarios > names.length / 2, 'too few scenarios were compared');
await browser.close();
finish();
