'use strict';
// How far to trust the answer.

// Five digits. A share near 1 gets three of what it lacks, so that no availability reads as 1.0000.
const in_full = value => number(value, value > 0.99 && value < 1 ? Math.min(12, 2 - Math.floor(Math.log10(1 - value))) : 5);

function trust_section() {
  const uncertain = inputs_part(),
    methods = methods_part();
  return section(
    'trust',
    'Trust',
    ...uncertain,
    ...methods,
    uncertain.length + methods.length === 0 && el('h2', null, 'Every figure of the result'),
    behind(
      'Table: every assumption with its source',
      [
        {title: 'Assumption', show: row => row[0]},
        {title: 'Value', show: row => row[1]},
        {title: 'Source', show: row => row[2]},
      ],
      found.assumptions ?? [],
    ),
    behind(
      'Table: every result with its interval and method',
      [
        {title: 'Result', show: ([name]) => name},
        {title: 'Value', right: true, show: ([, one]) => in_full(one.value)},
        {
          title: '95 % interval',
          show: ([, one]) =>
            is_number(one.low) || is_number(one.high)
              ? `${is_number(one.low) ? in_full(one.low) : 'at most'} ${is_number(one.low) && is_number(one.high) ? 'to ' : ''}${is_number(one.high) ? in_full(one.high) : 'or more'}`
              : '–',
        },
        {title: 'Unit', show: ([, one]) => (one.unit === '1' ? '' : one.unit)},
        {title: 'Method', show: ([, one]) => one.method},
      ],
      Object.entries(found.run.metrics),
    ),
    ...repeat_part(),
  );
}

// What each uncertain input changes.
function inputs_part() {
  const rows = rows_of('tornado').filter(row => is_number(row.at_low) && is_number(row.at_high));
  if (rows.length === 0) return [];
  const [first] = rows,
    down = cluster.explained_minutes,
    often = row => (row.of === 'rate' ? 'how often' : 'how long');
  const range = row => `${rounded(row.at_low)} to ${rounded(row.at_high)}`;
  return [
    el('h2', null, `Least certain input: ${often(first)} ${faults(first.mode)} ${first.of === 'rate' ? 'occur' : 'last'}`),
    el('p', null, 'The chart shows the downtime in minutes per year when one input is at the low or high end of the range in its sources.'),
    bars(
      rows.slice(0, 7).map(row => ({
        name: capital(faults(row.mode)),
        note: often(row),
        from: Math.min(row.at_low, row.at_high),
        to: Math.max(row.at_low, row.at_high),
        value: range(row),
      })),
      {rule: is_number(down) ? {at: down, text: `${rounded(down)} min expected`} : undefined},
    ),
    behind(
      'Table: all inputs',
      [
        {title: 'Input', show: row => `${capital(faults(row.mode))}: ${often(row)}`},
        {title: 'Low factor', right: true, show: row => number(row.low_factor, 2)},
        {title: 'High factor', right: true, show: row => number(row.high_factor, 2)},
        {title: 'Low downtime', unit: 'min a year', right: true, show: row => rounded(row.at_low)},
        {title: 'High downtime', unit: 'min a year', right: true, show: row => rounded(row.at_high)},
      ],
      rows,
    ),
  ];
}

function methods_part() {
  const checks = Object.values(found.run.self_check ?? {}),
    down = metric('downtime.minutes_per_year'),
    Title = rows_of('tornado').length > 0 ? 'h3' : 'h2';
  const has_noise = is_number(down?.low) && is_number(down?.high) && rounded(down.low) !== rounded(down.high),
    noise = has_noise ? ` Simulation noise: ${rounded(down.low)} to ${rounded(down.high)} minutes of downtime a year (95\u00a0% interval).` : '';
  if (checks.length > 0) {
    const differs = checks.some(check => check.flagged),
      least = Math.min(...checks.flatMap(check => [check.quorum_p, check.gaps_p]).filter(is_number));
    return [
      el(Title, null, differs ? 'Simulation and exact solution disagree: do not rely on this result' : 'Simulation and exact solution agree'),
      el(
        'p',
        null,
        `${found.years > 0 ? `${whole(found.years)} simulated years are compared with an exact solution.` : ''} ${is_number(least) ? `The p-value of their difference is ${least < 1e-4 ? 'below 0.0001' : rounded(least)}; nines warns below 0.0001.` : ''}${noise}`,
      ),
    ];
  }
  if (!found.clusters) return [];
  const solved = found.years === 0,
    years = rounded(found.years);
  return [
    el(Title, null, solved ? 'The result is computed analytically, not simulated' : `The result comes from ${years} simulated years`),
    el('p', null, (found.warnings ?? []).join(' ') + noise),
  ];
}

function repeat_part() {
  if (found.commands.length === 0) return [];
  const {fingerprint} = found.run;
  return [
    el('h3', null, 'Repeat it'),
    el('p', null, `The same commands give the same numbers.${fingerprint ? ` The fingerprint of the simulation is ${fingerprint}.` : ''}`),
    el('pre', {tabindex: 0, role: 'region', 'aria-label': 'Commands'}, found.commands.join('\n')),
  ];
}
