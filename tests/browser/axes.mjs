// The designs of a chart use its room: node axes.mjs PAGE... report_test.sh and charts_long.sh write the pages.
import {check, check_layout, finish, launch, open} from './browser.mjs';

// For each axis of each panel: whether the table shows different figures on it, how much of it the marks span, and what it says of its start.
const measured_axes = page =>
  page.evaluate(() => {
    const view = first_view();
    return [...document.querySelectorAll('.figure .panel')].flatMap((panel, i) => {
      const line = panel.querySelector('.axis'),
        [left, right, bottom, top] = ['x1', 'x2', 'y1', 'data-top'].map(name => +line.getAttribute(name)),
        points = [...panel.querySelectorAll('.point')],
        rows = points.map(point => designs.rows[point.dataset.row]),
        boxes = points.map(point => point.firstElementChild.getBBox()),
        span = places => Math.max(...places) - Math.min(...places);
      const measured = (variable, filled, kind) => ({
        name: `${kind} axis of ${view.panels[i].title}`,
        differs: new Set(rows.map(row => (variable.is_axis ? variable.text(row) : variable.said(variable.of(row))))).size > 1,
        filled,
        is_metric: !variable.is_axis,
        ticks: [...panel.querySelectorAll(`.tick-${kind}`)].map(tick => tick.textContent),
        is_log: !!panel.querySelector(`.axis[data-log~="${kind}"]`),
        has_break: !!panel.querySelector(`.break.${kind}`),
        unnamed:
          kind === 'horizontal' && i > 0
            ? []
            : lines_on(variable, rows_in(view))
                .map(limit => limit.text)
                .filter(text => ![...panel.querySelectorAll('.limit-label, .outside')].some(label => label.textContent.includes(text))),
      });
      return [
        measured(view.across, span(boxes.map(box => box.x + box.width / 2)) / (right - left), 'horizontal'),
        measured(view.panels[i], span(boxes.map(box => box.y + box.height / 2)) / (bottom - top), 'vertical'),
      ];
    });
  });

const browser = await launch();
for (const path of process.argv.slice(2))
  for (const width of [1200, 400]) {
    const page = await open(browser, path, {width});
    await page.waitForSelector('.figure svg');
    const axes = await measured_axes(page);
    check(axes.some(axis => axis.differs), `${page.title_of_test}: the designs differ on no axis`);
    for (const axis of axes) {
      const where = `${page.title_of_test}: the ${axis.name}`;
      check(!axis.differs || axis.filled >= 0.5, `${where} is only filled to ${axis.filled.toFixed(2)}`);
      check(axis.unnamed.length === 0, `${where} does not name ${axis.unnamed}`);
      if (!axis.is_metric) continue;
      check(axis.ticks.length >= 2, `${where} has the ticks ${axis.ticks}`);
      check(axis.is_log || axis.has_break !== axis.ticks.includes('0'), `${where} must either start at 0 or have a break: ${axis.ticks}`);
    }
    await check_layout(page);
    await page.context().close();
  }
await browser.close();
finish();
