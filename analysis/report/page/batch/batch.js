'use strict';
// The page of a batch: the board, what is wrong, a row for each scenario, and each scorecard in words. It ranks nothing.
const path_column = {title: 'Scenario', key: 'path'};

// The columns of one half of the scorecard. A loss that no scenario has in its model is left out.
function score_columns(is_loss) {
  const column = ({title}, i) => ({
    title,
    right: !is_loss && i > 0,
    show: row => row.scores[i]?.text ?? (i === 0 ? '✗ error' : null),
    value: row => (i === 0 ? row.scores[i]?.text : row.scores[i]?.value),
    bad: row => row.scores[i]?.is_bad ?? i === 0,
  });
  const is_shown = i => data.columns[i].is_loss === is_loss && (!is_loss || data.scenarios.some(row => row.scores[i]?.is_known));
  return [path_column, ...data.columns.map(column).filter((_, i) => is_shown(i))];
}

function table_section(id, title, columns, rows, ...notes) {
  const paragraphs = notes.map(note => el('p', null, note));
  return rows.length > 0 && wide_section(id, id, el('h2', null, title), table(columns, rows, {label: title, sortable: true}), ...paragraphs);
}

function scorecard_of({path, command, scores}) {
  const line = (title, words, is_bad) => el('li', {class: is_bad && 'bad'}, el('b', null, title), el('span', null, words)),
    all = scores.map((score, i) => line(data.columns[i].title, score.words, score.is_bad));
  return el('details', null, el('summary', null, path), el('ul', {class: 'lines'}, all, line('To repeat it', command, false)));
}

const answered = data.scenarios.filter(row => row.scores.length > 0),
  finding_columns = [path_column, {title: 'Finding', key: 'label', bad: () => true}, {title: 'Details', key: 'words'}];
document.title = data.title;
document
  .getElementById('answer')
  .append(el('h1', {class: 'long'}, data.title), el('p', null, `Calculated by nines ${data.version}: ${data.command}`), board_figure(data.board));
document.getElementById('sections').append(
  ...[
    table_section('findings', 'Errors, missed expectations and alarms', finding_columns, data.findings),
    table_section('figures', 'The figures of each scenario', score_columns(false), data.scenarios, ...data.table_notes, ...data.notes),
    table_section('losses', 'What each failure does', score_columns(true), answered, 'Each cell shows the share of the requests that fail, and for how long.'),
    answered.length > 0 && wide_section('details', 'Details', el('h2', null, 'Each scorecard, with its ranges'), ...answered.map(scorecard_of)),
    table_section('skipped', 'Skipped files of other kinds', [{title: 'File', key: 'path'}], data.skipped.map(path => ({path}))),
  ].filter(Boolean),
);
