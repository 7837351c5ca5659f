'use strict';
// The decision paper: three sheets before the details of an advice or a comparison. sim/commands/report/paper.hpp has its words.
const paper = data.paper ?? null;

// No text may push the paper onto a fourth page. The details have the whole texts.
const paper_words = (text, most = 420) => shortened(expected(text), most);
const paper_name = text => shortened(text, 60);

// Keeps names such as eu-central-1 on one line.
const unbroken = text => text.split(/\b((?=[\w-]{3,16}(?![\w-]))\w+(?:-\w+)+)/).map((part, i) => (i % 2 ? el('span', {class: 'short'}, part) : part));

function paper_facts(lines) {
  return el(
    'dl',
    {class: 'facts'},
    lines.flatMap(({label, words}) => [el('dt', null, paper_name(label)), el('dd', null, capital(paper_words(words, 600)))]),
  );
}

// Short requirements share a line.
function paper_requirements() {
  const pairs = paper.requirements.map(line => el('div', null, ...paper_facts([line]).children));
  return el('dl', {class: 'facts inline'}, pairs);
}

function paper_alarms() {
  const shown = paper.alarms.slice(0, 4).map(alarm => paper_words(alarm, 240)),
    more = paper.alarms.length - shown.length;
  return alarms(more > 0 ? [...shown, `The details have ${counted(more, 'more alarm', 'more alarms')}.`] : shown);
}

const cell_text = ({text, is_bad}) => el('span', {class: is_bad && 'bad'}, unbroken(paper_words(text, 120) || '–'));
const cell_note = ({note, is_note_bad}) => note && el('small', {class: is_note_bad && 'bad'}, paper_words(note, 260));

const figure_row = ({label, cells}) => el('tr', null, el('th', {scope: 'row'}, label), cells.map(cell => el('td', null, cell_text(cell), cell_note(cell))));

// The heading of the losses says this note once, so that the cells in which data are lost stand out.
const usual_loss_note = 'no data lost';

// The cause, which ends the text in brackets, is set in smaller type.
function loss_row({label, cells}) {
  function loss_cell(cell) {
    const [, text = cell.text, cause] = cell.text.match(/^(.*) (\([^()]{1,40}\))$/) ?? [];
    return el('td', null, cell_text({...cell, text}), cause && [' ', el('small', {class: 'cause'}, cause)], cell.note !== usual_loss_note && cell_note(cell));
  }
  return el('tr', null, el('th', {scope: 'row'}, label), cells.map(loss_cell));
}

function options_table({name, label, figures, losses}) {
  const usual = losses.some(row => row.cells.some(cell => cell.note === usual_loss_note)) && el('small', null, ' No data is lost unless a cell says so.'),
    heading = el('th', {scope: 'rowgroup', colspan: paper.options.length + 1}, el('span', null, paper.losses_title), usual);
  const titles = paper.options.slice(0, figures[0]?.cells.length).map(title => el('th', {scope: 'col'}, paper_name(title)));
  return el(
    'div',
    {class: 'scroll', tabindex: 0, role: 'region', 'aria-label': label},
    el(
      'table',
      {class: `options ${name}`, style: `--options:${titles.length}`},
      el('thead', null, el('tr', null, el('td'), titles)),
      el('tbody', null, figures.map(figure_row)),
      losses.length > 0 && el('tbody', {class: 'impacts'}, el('tr', {class: 'group'}, heading), losses.map(loss_row)),
    ),
  );
}

function paper_bill() {
  const {items, total, parts, left_out, currency} = paper.bill,
    row = (label, amount) => el('tr', null, el('td', null, unbroken(paper_words(label, 90))), el('td', {class: 'right'}, amount));
  if (!total) return el('div', null, el('h2', null, 'The bill'), el('p', null, 'No prices are known.'));
  return el(
    'div',
    {class: 'bill'},
    el('h2', null, 'The monthly bill'),
    el(
      'table',
      null,
      el('thead', null, el('tr', null, el('th', {scope: 'col'}, 'Item'), el('th', {scope: 'col', class: 'right'}, currency))),
      el(
        'tbody',
        null,
        items.map(item => row(item.label, item.words)),
      ),
      el('tfoot', null, row('Total', total)),
    ),
    parts && el('p', {class: 'remark'}, `Monthly cost by part: ${paper_words(parts)}.`),
    left_out.length > 0 && el('p', {class: 'remark'}, el('b', null, 'Not included: '), paper_words(listed(left_out)) + '.'),
  );
}

function paper_functions() {
  const {functions} = paper.picture,
    shown = functions.slice(0, 12);
  return (
    shown.length > 0 &&
    el(
      'div',
      null,
      el('h2', null, 'What users can do'),
      el('table', null, ...functions_table(shown).querySelector('table').children),
      shown.length < functions.length && el('p', {class: 'remark'}, `The details have all ${functions.length} functions.`),
    )
  );
}

// The file holds no date, so that the same command writes the same bytes. The date is the day on which the paper is read or printed.
function paper_date() {
  const node = el('time');
  function show_today() {
    const now = new Date();
    node.textContent = [now.getFullYear(), now.getMonth() + 1, now.getDate()].map(part => String(part).padStart(2, '0')).join('-');
  }
  show_today();
  addEventListener('beforeprint', show_today);
  return node;
}

function paper_sheet(number, program, ...content) {
  const prices = paper.bill.dates !== '' && el('span', {class: 'prices'}, ` Catalogue prices ${paper.bill.dates}.`);
  return el(
    'div',
    {class: 'sheet'},
    ...content,
    el(
      'div',
      {class: 'foot'},
      el('span', null, el('span', {class: 'screen'}, 'Viewed'), el('span', {class: 'printed'}, 'Printed'), ' on ', paper_date(), `. Calculated by ${program}.`, prices),
      el('span', null, `Page ${number} of 3`),
    ),
  );
}

// A page with a paper prints only that, unless it has this class.
function print_with_details() {
  document.body.classList.add('with-details');
  addEventListener('afterprint', () => document.body.classList.remove('with-details'), {once: true});
  print();
}

// `program` names the version that calculated the figures.
function paper_section(program) {
  const differences = paper.differences?.length > 0 ? paper.differences : paper.figures.slice(0, 8); // For a paper without a board.
  const first = paper_sheet(
    1,
    program,
    el('p', {class: 'kind'}, el('b', null, 'Decision paper'), paper.author && el('span', null, shortened(paper.author, 100))),
    el('p', {class: 'title'}, paper.title && el('b', null, shortened(paper.title, 160)), el('span', null, paper_words(paper.subject, 200))),
    el('h1', null, shortened(paper.headline, 120)),
    el('p', {class: 'lead'}, paper_words(paper.sentences.join(' '), 800)),
    paper.board && board_figure(paper.board),
    paper_alarms(),
    paper.picture.zones.length > 0 ? el('div', {class: 'layout'}, places_picture(paper.picture)) : el('p', null, 'Its result does not contain the scenario.'),
    paper.answers?.length > 0 && el('div', {class: 'answers'}, paper_facts(paper.answers)),
    paper.requirements.length > 0 && el('div', {class: 'required'}, el('h2', null, 'Requirements'), paper_requirements()),
    !paper.board && [
      el('h2', null, paper.options.length > 1 ? 'Where the options differ' : 'The design'),
      options_table({name: 'differences', label: 'Main differences of the options', figures: differences, losses: []}),
    ],
    paper.ways_out?.length > 0 && [el('h2', null, 'Ways out'), paper_facts(paper.ways_out.slice(0, 4))],
    el('p', {class: 'signature'}, el('span', null, 'Approved by'), el('span', null, 'Date and signature')),
  );
  const second = paper_sheet(
    2,
    program,
    el('h2', null, `The installation: ${paper_name(paper.options[0])}`),
    other_parts(paper.picture),
    paper.sizes.length > 0 && paper_facts(paper.sizes),
    el('div', {class: 'pair'}, paper_bill(), paper_functions()),
    el('h2', null, 'Assumptions and methods'),
    paper_facts(paper.assumptions),
  );
  const third = paper_sheet(
    3,
    program,
    el('h2', null, 'All figures'),
    options_table({name: 'whole', label: 'Table of the options', figures: paper.figures, losses: paper.losses}),
    paper.notes.slice(0, 4).map(note => el('p', {class: 'remark'}, paper_words(note, 240))),
  );
  const tools = el(
    'div',
    {class: 'controls screen'},
    el('a', {href: '#answer'}, 'Go to the details'),
    el('button', {type: 'button', onclick: () => print()}, 'Print'),
    el('button', {type: 'button', onclick: print_with_details}, 'Print with details'),
  );
  return el('section', {id: 'paper', 'aria-label': 'Decision paper'}, tools, first, second, third);
}

// Finds the largest type with which each sheet fits on A4. The class `measured` gives the sheets their printed width, see paper.css.
function fit_to_a4(node) {
  const most_px = (264 * 96) / 25.4; // Of 273 mm between the margins. Printers break lines a little differently.
  const readable_points = 8,
    [first, second, third] = node.querySelectorAll('.sheet');
  function fit(sheet) {
    for (let points = 9.5; ; points -= 0.25) {
      sheet.style.setProperty('--printed', points + 'pt');
      if (points <= 4 || sheet.offsetHeight <= most_px) return points;
    }
  }
  node.classList.add('measured');
  // If the options crowd the first sheet, the second takes the signature, and then the picture.
  if (fit(first) < readable_points) second.querySelector('.foot').before(...first.querySelectorAll('.signature'));
  if (fit(first) < readable_points) second.querySelector('h2').after(...first.querySelectorAll('.layout'));
  [first, second, third].forEach(fit);
  node.classList.remove('measured');
}
