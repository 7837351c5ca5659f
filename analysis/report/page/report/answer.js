'use strict';
// What the sections show: the answer of one scenario, and one of its clusters.
// Both are empty on a page that shows only the result of a comparison.
const no_cluster = {name: '', prefix: ''};
// The details of a comparison begin with the design that its paper puts first.
const answers = [data.answers[data.paper?.first], ...data.answers].filter((one, i, all) => one && all.indexOf(one) === i);
let found = answers[0] ?? null,
  cluster = found?.clusters?.[0] ?? no_cluster;

const metric = name => found.run.metrics[cluster.prefix + name] ?? null;
const value_of = name => metric(name)?.value ?? null;
const rows_of = key => found.causes?.[cluster.prefix ? `${key}.${cluster.name}` : key]?.rows ?? [];
const currency = () => (found.run.metrics['cost.month']?.unit ?? 'USD/month').split('/')[0];
const faults = mode => found.words?.[mode] ?? mode.replaceAll('-', ' ');
// "100/s needed, assuming one task in each process"
const needed_words = unit => `${load_said(cluster.demand, unit)} needed${cluster.is_task_assumed ? ', assuming one task per process' : ''}`;
const commands = () => cluster.commands ?? 'commands';
// A cluster with a size of commands counts its load in MB/s.
const load_scale = () => cluster.command_bytes / 1e6 || 1;
const load_unit = usual => (cluster.command_bytes ? 'MB/s' : usual);
const load_number = per_s => rate(per_s && per_s * load_scale());
const load_said = (per_s, unit = '/s') => load_number(per_s) + (cluster.command_bytes ? '\u00a0MB/s' : unit);

// The service level that is expected, or else the one that can be promised.
const promise = () => cluster.promise ?? value_of('uptime.promise');

// Expectations as people say them: "availability at least 99.95%" for "uptime.all >= 99.95%".
const said_as = [
  [/\buptime\.all\b/g, 'availability'],
  [/\brequests\.succeeded\b/g, 'successful requests'],
  [/\buptime\.promise\b/g, 'SLA that can be promised'],
  [/\bdemand_met\b/g, 'time with the load met'],
  [/\bcost\.month\b/g, 'monthly cost'],
  [/\bfailover\.p99\b/g, 'p99 failover time'],
  [/>=/g, 'at least'],
  [/<=/g, 'at most'],
];
const expected = text => tight(said_as.reduce((words, [name, plain]) => words.replace(name, plain), text).replace(/(\d)%/g, '$1 %'));

function alarms(list) {
  return list.length > 0 && el('ul', {class: 'alarms'}, ...list.map(alarm => el('li', null, expected(alarm))));
}

function lines(list) {
  const changes = list.filter(line => line.topic === 'setting').map(line => line.words),
    shown = list.filter(line => line.topic !== 'setting');
  return el(
    'div',
    null,
    shown_lines(shown),
    changes.length > 0 &&
      el(
        'details',
        null,
        el('summary', null, 'What to write into the scenario'),
        el('pre', {tabindex: 0, role: 'region', 'aria-label': 'What to write into the scenario'}, changes.join('\n')),
      ),
  );
}
function shown_lines(list) {
  const verdicts = {'✓': 'Met', '✗': 'Not met', '?': 'Undecided'};
  const line = ({figure, words, mark}) =>
    el(
      'li',
      {class: mark || null},
      el('b', null, verdicts[figure] ?? tight(figure)),
      el('span', null, figure in verdicts ? capital(expected(words)) : tight(words)),
    );
  return list.length > 0 && el('ul', {class: 'lines'}, list.map(line));
}

// A table inside an answer: its losses, or one row or one column for each design.
function answer_table({headings, rows, notes}, label = 'Table of the result', kind = '') {
  const columns = headings.map((heading, i) => ({...heading, right: heading.align === 'right', show: row => tight(row[i])}));
  return (
    rows.length > 0 &&
    el(
      'div',
      {class: `answer-table ${kind}`},
      table(columns, rows, {label}),
      notes.map(note => el('p', null, el('small', null, note))),
    )
  );
}

const losses_table = (losses, label = 'What each failure does') => answer_table(losses, label, 'losses');

// Minutes of downtime a year, beside those that the service level allows.
function budget() {
  const down = metric('downtime.minutes_per_year');
  if (!is_number(down?.value)) return false;
  const has_range = is_number(down.band_low) && is_number(down.band_high),
    allowed = is_number(promise()) ? (1 - promise()) * minutes_a_year : null;
  const most = Math.max(allowed ?? 0, down.value, has_range ? down.band_high : 0) || 1,
    at = minutes => ((100 * minutes) / most).toFixed(2) + '%';
  const range = has_range && `left:${at(down.band_low)};width:${at(down.band_high - down.band_low)};background:var(--lost-soft)`;
  const label = (kind, title, value) => el('li', {class: kind}, title, el('b', null, value));
  return el(
    'div',
    {class: 'budget'},
    el(
      'div',
      {class: 'track', 'aria-hidden': 'true'},
      range && el('i', {style: range}),
      el('i', {style: `left:0;width:${at(down.value)};background:var(--lost)`}),
      is_number(allowed) && el('i', {class: 'allowed', style: `left:${at(allowed)}`}),
    ),
    el(
      'ul',
      {class: 'labels'},
      label('down', 'Downtime in an average year', `${rounded(down.value)}\u00a0min`),
      has_range && label('range', 'If failures are rarer or more frequent', `${rounded(down.band_low)} to ${rounded(down.band_high)}\u00a0min`),
      is_number(down.high) &&
        down.high > down.value * (has_range ? 1.1 : 1) &&
        label(null, '95\u00a0% interval', `${is_number(down.low) ? rounded(down.low) : 'up'} to ${rounded(down.high)}\u00a0min`),
      is_number(allowed) && label('limit', `Allowed by ${level(promise())}`, `${rounded(allowed)}\u00a0min`),
    ),
  );
}

// "Availability 99.989 %". Of several clusters, it is that of all at once, or else of the least available one.
function availability_title() {
  if (found.whole) return `Availability ${tight(found.whole)} for all clusters at once`;
  const prefixes = Object.keys(found.availability),
    uptime = prefix => found.run.metrics[prefix + 'uptime.all'].value ?? found.run.metrics[prefix + 'uptime.all'].low ?? 1,
    [worst] = prefixes.sort((a, b) => uptime(a) - uptime(b));
  if (worst === undefined) return 'Availability unknown';
  const figure = tight(found.availability[worst]);
  return prefixes.length === 1 ? `Availability ${figure}` : `Lowest availability ${figure} (${worst.slice(0, -1)})`;
}

// The tiles replace their lines. With one cluster, the budget shows what the line about the downtime says.
function answer_body() {
  const {answer} = found,
    has_one_cluster = Object.keys(found.availability).length === 1,
    drawing = has_one_cluster && budget(),
    scores = key_scores(found.run.scorecard);
  const in_words = line => (line.figure === 'Verdict' && found.verdict ? {...line, words: found.verdict} : line);
  const is_drawn = line => (line.topic === 'downtime' ? drawing : scores.some(score => score.words === line.words));
  return [
    key_figures(scores, has_one_cluster ? value_of('downtime.minutes_per_year') : null),
    alarms(answer.alarms),
    drawing,
    lines(answer.lines.filter(line => !is_drawn(line)).map(in_words)),
    losses_table(answer.losses),
    answer_table(answer.table),
  ];
}

function scenario_header() {
  const title = availability_title();
  return [
    found.question && el('p', {class: 'question'}, found.question),
    el('h1', {class: title.length > 30 && 'long'}, title),
    el('p', {class: 'subtitle'}, tight([found.answer.title + '.', ...found.answer.sentences].join(' '))),
    found.version_note && el('p', {class: 'subtitle'}, found.version_note),
    ...answer_body(),
  ];
}

// The answer of one of several designs.
function answer_section() {
  const row = designs.rows[designs.detailed],
    name = !row ? found.name : row === chosen_row ? (chosen_word().includes(' ') ? chosen_word() : `${chosen_word()} design`) : 'One design in detail';
  return section(
    'answer-of-one',
    'Details',
    el('h2', null, `${name}: ${availability_title().replace(/^./, letter => letter.toLowerCase())}`),
    el('p', null, tight([row ? `Design: ${name_of(row)}.` : found.question, ...found.answer.sentences].join(' '))),
    el('div', {class: 'chart'}, ...answer_body()),
  );
}
