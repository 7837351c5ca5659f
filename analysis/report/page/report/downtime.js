'use strict';
// Where the downtime comes from, and what would help at what price.

// The share of each kind of fault: {mode, value, low, high}.
function downtime_shares() {
  const counted_shares = Object.entries(found.run.metrics)
    .filter(([name, share]) => name.startsWith(cluster.prefix + 'downtime.share.') && (share.value ?? share.high) > 0)
    .map(([name, share]) => ({mode: name.slice((cluster.prefix + 'downtime.share.').length), ...share}));
  // The result of a sweep has no causes. They are calculated for the page.
  const solved_shares = rows_of('attribution').map(row => ({mode: row.mode, value: row.trigger}));
  return counted_shares.length > 0 ? counted_shares : solved_shares;
}
const largest_first = shares => shares.filter(share => is_number(share.value)).sort((a, b) => b.value - a.value);

// The first `most` causes in minutes a year, and one bar for the others. If the downtime is not known, the bars show shares.
function cause_bars(known, most) {
  const down = value_of('downtime.minutes_per_year');
  if (!is_number(down))
    return bars(known.slice(0, most + 1).map(row => ({name: capital(faults(row.mode)), to: row.value, value: percent(row.value), tone: 'lost'})));
  const minutes = rows => rows.reduce((sum, row) => sum + row.value * down, 0),
    bar = (name, rows, tone) => ({name, to: minutes(rows), value: `${rounded(minutes(rows))}\u00a0min`, tone}),
    rest = known.slice(most);
  return bars([
    ...known.slice(0, most).map(row => bar(capital(faults(row.mode)), [row], 'lost')),
    ...(rest.length > 0 ? [bar(counted(rest.length, 'other cause', 'other causes'), rest, 'other')] : []),
  ]);
}

function downtime_section() {
  const shares = downtime_shares();
  const causes = rows_of('attribution')
    .map(row => ({...row, share: shares.find(one => one.mode === row.mode)?.value ?? null}))
    .sort((a, b) => (b.share ?? b.trigger) - (a.share ?? a.trigger));
  const parts = causes_part(causes, shares);
  for (const part of [help_part, data_part]) parts.push(...part(parts.length > 0 ? 'h3' : 'h2'));
  return parts.length > 0 && section('downtime', 'Downtime', ...parts);
}

function causes_part(causes, shares) {
  const known = largest_first(shares);
  if (known.length === 0) return [];
  const title = el('h2', null, `Main cause of downtime: ${faults(known[0].mode)} (${percent(known[0].value)})`);
  const by_share = behind(
    'Table: all causes',
    [
      {title: 'Cause', show: row => capital(faults(row.mode))},
      {title: 'Share of downtime', right: true, show: row => percent(row.value, 1)},
      {title: '95 % interval', show: row => (is_number(row.low) ? `${percent(row.low, 1)} to ${percent(row.high, 1)}` : '–')},
    ],
    known,
  );
  if (!is_number(value_of('downtime.minutes_per_year'))) return [title, cause_bars(known, 7), by_share];
  const solved = causes.filter(row => is_number(row.but_for));
  return [
    title,
    el('p', null, 'The figures are minutes per year. Each outage is attributed to the fault that started it.'),
    cause_bars(known, 7),
    other_basis(),
    solved.length === 0 && by_share,
    behind(
      'Table: all causes',
      [
        {title: 'Cause', show: row => capital(faults(row.mode))},
        {title: 'Share of downtime', right: true, show: row => percent(row.share, 1)},
        {title: 'Saved without it', unit: 'min a year', right: true, show: row => rounded(row.but_for)},
        {title: 'Stops a partition', right: true, show: row => (is_number(row.losses) ? how_often(row.losses) : '–')},
      ],
      solved,
    ),
  ];
}

// The simulated figure of a result can differ by chance from the one for which changes and ranges are calculated.
function other_basis() {
  const down = value_of('downtime.minutes_per_year'),
    basis = cluster.explained_minutes;
  if (!is_number(basis) || Math.abs(basis - down) <= 0.05 * basis) return false;
  return el('p', null, `The result estimates ${rounded(down)} min a year. Savings and ranges refer to the ${rounded(basis)} min of nines explain.`);
}

function help_part(title) {
  const changes = rows_of('improvements');
  if (changes.length === 0) return [];
  const [best] = changes,
    price = best.per_month;
  const cost = !is_number(price)
    ? ''
    : Math.abs(price) < 0.5
      ? ' at no extra cost'
      : price > 0
        ? ` for ${money(price, currency())} more a month`
        : `, and ${money(-price, currency())} a month too`;
  return [
    el(title, null, `The best change saves ${rounded(best.minutes_per_year)}\u00a0min a year${cost}`),
    el('p', null, changes.length === 1 ? capital(best.what) + '.' : 'Each change is evaluated on its own, with everything else unchanged.'),
    changes.length > 1 &&
      bars(
        changes.map(row => ({
          name: capital(row.what),
          to: row.minutes_per_year,
          value: `−\u00a0${rounded(row.minutes_per_year)}\u00a0min`,
          price: is_number(row.per_month) ? more_money(row.per_month, currency()) : 'unknown',
        })),
        {wide: true},
      ),
    behind(
      'Table: what to write into the scenario',
      [
        {title: 'Change', show: row => capital(row.what)},
        {title: 'Write', key: 'write'},
      ],
      changes,
    ),
  ];
}

// The loss of the place with all data.
function data_part(title) {
  const [remedy] = rows_of('protection');
  if (!remedy) return [];
  const lost = row => (is_number(row) ? `up to ${duration(row)} of data` : 'all data');
  const price = is_number(remedy.per_month) ? `, for ${money(remedy.per_month, currency())} more a month` : '';
  return [
    el(title, null, `If ${remedy.site} is destroyed (${how_often(remedy.per_year)}), ${lost(remedy.loses_s)} is lost`),
    el(
      'p',
      null,
      `Recovery takes ${duration(remedy.back_s)}. ${capital(remedy.what)}${price}. Then ${lost(remedy.then_loses_s)} is lost, and recovery takes ${duration(remedy.then_back_s)}.`,
    ),
    behind('What to write into the scenario to limit this loss', [{title: 'Write', key: 'write'}], [remedy]),
  ];
}
