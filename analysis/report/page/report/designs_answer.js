'use strict';
// The answer of a sweep, an advice or a comparison in words: the first lines of the page, and the section with the command's own answer.

function downtime_span() {
  const all = designs.rows.map(row => downtime_variable?.of(row)).filter(is_number),
    ends = [...new Set([Math.min(...all), Math.max(...all)].map(minutes => duration(60 * minutes)))];
  return all.length === 0 ? 'No design has figures' : `Downtime: ${ends.join(' to ').replace(/(\u00a0\w+)( to .*\1)$/, '$2')} a year`;
}

// Nobody chooses a failure rate or the load, so the page recommends no value of them.
function conditions_headline() {
  const choices = own_axes.filter(axis => !conditions.includes(axis) && axis.labels.length > 1),
    {best_designs, unmet_conditions} = designs.counts,
    best = designs.rows.find(row => row.best),
    words = listed(conditions.filter(axis => axis.name !== 'repeat').map(axis => axis.word));
  if (choices.length === 0) return [downtime_span(), `The sweep varies ${words}.`];
  const rest = `Designs are compared at equal values of ${words}, which you cannot choose.`;
  if (best_designs === 0) return [designs.rows.some(row => row.verdict !== 'none') ? 'No design meets every expectation' : downtime_span(), rest];
  if (best_designs > 1) return ['The best design changes with the conditions', designs.gives_up ? `${capital(designs.gives_up)}. ${rest}` : rest];
  return [
    unmet_conditions === 0 ? 'One design is the best under all conditions' : 'One design is the best under all conditions where the expectations can be met',
    best ? `Best design: ${name_of(best, choices)}${designs.gives_up && `; but ${designs.gives_up}`}. ${rest}` : rest,
  ];
}

// The title of the page, and the sentence below it. Without a board, an advice or a comparison has only its own sentences.
function designs_headline() {
  const {answer, kind} = designs,
    {board} = answer;
  if (kind === 'sweep' && conditions.some(axis => axis.name !== 'repeat')) return conditions_headline();
  if (board?.headline) return [board.headline, board.sentences.join(' ')];
  if (kind === 'comparison') return [answer.sentences[0] ?? answer.title, answer.sentences.slice(1).join(' ')];
  if (kind === 'sweep') return [downtime_span(), ''];
  return [chosen_row && is_recommended() ? `Recommended: ${name_of(chosen_row)}` : 'No design meets every requirement', answer.sentences[0]];
}

// Only the first alarm stands above the board, so that the board stays on the first screen.
function first_alarm() {
  const all = designs.answer.alarms;
  if (all.length === 0) return false;
  const text = shortened(expected(all[0]), 170),
    link = (all.length > 1 || text !== expected(all[0])) && el('a', {href: '#answer-of-all'}, all.length > 1 ? `All ${all.length} alarms` : 'More');
  return el('ul', {class: 'alarms'}, el('li', null, text, ' ', link));
}

function designs_header() {
  const [title, rest] = designs_headline(),
    {answer, question} = designs,
    notes = data.answers.map(one => one.version_note && el('p', null, one.version_note)),
    board = !paper?.board && answer.board?.rows.length > 0 && board_figure(answer.board);
  return [
    question && el('p', {class: 'question'}, shortened(question, 200)),
    el('h1', null, shortened(tight(title), 200)),
    rest && el('p', null, shortened(tight(rest), 520)),
    ...notes,
    first_alarm(),
    board,
  ];
}

// What the command printed.
function designs_answer_section() {
  const {answer, kind, question} = designs;
  return section(
    'answer-of-all',
    kind === 'advice' ? 'Advice' : 'Answer',
    el('h2', null, tight(answer.title || 'Comparison')),
    question.length > 200 && el('p', null, question),
    answer.sentences.length > 0 && el('p', null, tight(answer.sentences.join(' '))),
    alarms(answer.alarms),
    lines(answer.lines),
    losses_table(answer.losses, 'What each failure does to the recommended design'),
    answer_table(answer.table),
  );
}
