'use strict';
// The causes of the downtime and the bill: their largest parts next to the scorecard, and the report's sections on request.

// Gives the result of `draw` for the cluster with the most downtime. The report's scripts read the variable `cluster`.
function of_worst_cluster(draw) {
  const down = one => found.run.metrics[one.prefix + 'downtime.minutes_per_year']?.value ?? 0,
    first = cluster;
  [cluster] = [...found.clusters].sort((a, b) => down(b) - down(a));
  const result = draw();
  cluster = first;
  return result;
}

const box_heading = (title, unit) => el('h2', null, title, unit && el('small', null, unit));

function causes_in_brief() {
  const known = largest_first(downtime_shares());
  return [
    box_heading(cluster.prefix ? `Why cluster ${cluster.name} is down` : 'Why it is down', is_number(value_of('downtime.minutes_per_year')) && 'a year'),
    known.length > 0 ? cause_bars(known, 3) : el('p', {class: 'hint'}, 'No cause of downtime was found.'),
  ];
}

function bill_in_brief() {
  const all = found.bill ? bill_categories().filter(row => row.amount > 0) : [],
    rest = all.length > 4 ? all.splice(3) : [],
    bar = (name, amount) => ({name, to: amount, value: money(amount, currency()), tone: 'other'});
  if (all.length === 0) return [box_heading('What it costs'), el('p', {class: 'hint'}, 'This scenario has no prices.')];
  const rows = all.map(row => bar(capital(category_word(row.category)), row.amount));
  if (rest.length > 0) rows.push(bar(`${rest.length} other parts`, rest.reduce((sum, row) => sum + row.amount, 0)));
  return [box_heading('What it costs', 'a month'), bars(rows)];
}

function reasons_part() {
  const [causes, bill] = [el('div', {class: 'box causes'}), el('div', {class: 'box costs'})];
  when('shown', () => {
    refill(causes, of_worst_cluster(causes_in_brief));
    refill(bill, bill_in_brief());
  });
  // The causes of the downtime do not explain why requests miss a target that the uptime meets.
  when('explained', explained => {
    const line = explained.answer.lines.find(one => one.figure === 'Requests fail');
    if (!line || !found.run.design_verdict?.scope.missed_by_requests) return;
    refill(causes, of_worst_cluster(causes_in_brief), el('p', {class: 'hint'}, `Requests fail ${line.words}.`));
  });
  return [causes, bill];
}

function details_part() {
  const [answer, causes, explanation, bill] = [el('div', {class: 'whole-answer'}), el('div'), el('div'), el('div')],
    components = el('div', {class: 'components'}),
    folded = (title, ...content) => el('details', null, el('summary', null, title), content),
    whole_bill = folded('The whole bill', bill);
  when('shown', () => {
    refill(answer, found.question && verbatim('p', {class: 'hint'}, `${found.name}: ${found.question}`), lines(kept.shown.brief.lines));
    refill(causes, of_worst_cluster(downtime_section));
    refill(explanation);
    refill(components, installation_picture(found.picture));
    refill(bill, cost_section());
    whole_bill.hidden = !bill.firstChild;
  });
  when('explained', explained => refill(explanation, lines(explained.answer.lines)));
  const parts = [folded('All causes and weak points', causes, explanation), whole_bill, folded('All components', components), folded('The results as text', answer)];
  return el('div', {class: 'in-detail'}, el('h2', null, 'Details'), parts);
}
