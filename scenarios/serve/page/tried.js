'use strict';
// The designs that were tried: the report's chart, and a table from which one can be opened or pinned.
const tried_name = id => kept.tried.find(one => one.id === id).name ?? comparison.names[kept.tried.findIndex(one => one.id === id)];
const tried_letter = id => kept.tried.find(one => one.id === id).letter;
const open_tried = ({recipe}) => open_design(recipe, 'tried');
const tried_link = one => verbatim('button', {type: 'button', class: 'link', 'data-key': `open ${one.id}`, onclick: () => open_tried(one)}, tried_name(one.id));

function tried_table(scene) {
  const metrics = [...scene.view.panels, ...all_metrics.filter(one => one.name === 'cost.month')],
    verdict = score_column(all_scores.find(one => one.metric === '')),
    heading = ({title, unit}) => el('th', {scope: 'col', class: 'right'}, title, el('small', null, unit));
  function line(row) {
    const {id, letter} = row.tried,
      name = tried_name(id),
      pin_word = id === kept.pinned ? 'Pinned' : 'Pin',
      pin = {class: id === kept.pinned ? 'link pinned' : 'link', 'data-key': `pin ${id}`, 'aria-label': `${pin_word} ${name}`};
    return el(
      'tr',
      {class: row === chosen_row && 'chosen'},
      el('td', null, el('span', {class: 'letter'}, letter)),
      el('td', {class: 'name'}, tried_link(row.tried)),
      metrics.map(one => el('td', {class: 'right'}, one.cell(row))),
      el('td', {class: verdict.bad(row) ? 'short bad' : 'short'}, verdict.show(row)),
      el('td', null, action(pin_word, () => pin_design(id), pin)),
    );
  }
  const plain = title => el('th', {scope: 'col'}, title),
    head = el('tr', null, el('td'), plain('Design'), metrics.map(heading), plain('Verdict'), el('td'));
  return el('table', null, el('thead', null, head), el('tbody', null, designs.rows.map(line)));
}

// The failures in which the designs differ.
function tried_losses() {
  const losses = all_scores.filter(one => one.loss && one.texts.length > 1).map(score_column),
    names = [{title: 'Label', show: row => row.tried.letter}, {title: 'Design', show: row => tried_name(row.tried.id)}];
  return losses.length > 0 && [...losses_heading('h3'), table([...names, ...losses], designs.rows, {label: 'What each failure does to the designs', chosen: row => row === chosen_row})];
}

// The designs that do not compete with the shown one.
function tried_apart() {
  const item = (one, why) => el('li', null, el('span', {class: 'letter'}, one.letter), el('span', null, tried_link(one), el('small', null, ` has ${why}`))),
    items = kept.tried.flatMap((one, i) => (comparison.apart[i] ? [item(one, comparison.apart[i])] : []));
  return items.length > 0 && [el('h3', null, 'Not comparable with this design'), el('ul', null, items)];
}

function tried_part() {
  const card = el('div', {class: 'card', hidden: true}),
    chart = el('div', {class: 'figure', role: 'group', 'aria-label': 'Chart of the designs. Arrow keys go from design to design, and Enter opens one.'}),
    rows = el('div', {class: 'scroll scores', tabindex: 0, role: 'region', 'aria-label': 'Table of the designs'}),
    losses = el('div', {class: 'design-losses'}),
    apart = el('div', {class: 'apart'}),
    hint = el('p', {class: 'hint'}, 'Each change adds a point. Choose one to go back to that design.');
  let scene = null;
  function draw(width = chart.clientWidth) {
    if (!scene || !comparison || width === 0) return;
    const point_at = pointing(scene, card),
      on_point = (row, is_main) => ({...point_at(row, is_main), onclick: () => open_tried(row.tried), onkeyup: event => event.key === 'Enter' && open_tried(row.tried)});
    refill(chart, scene.view.panels.length > 0 && figure(scene, {width, room: 460, paint: name => `var(--${name})`, on_point, named: []}));
  }
  function update() {
    if (comparison?.apart.length !== kept.tried.length) return;
    const focused = document.activeElement,
      key = focused.dataset?.key,
      was_in_chart = chart.contains(focused);
    const rivals = kept.tried.filter((_, i) => !comparison.apart[i]);
    use_designs({...comparison.designs, chosen_word: 'Shown', letters: rivals.map(one => one.letter)});
    designs.rows.forEach((row, i) => (row.tried = rivals[i]));
    const view = first_view();
    if (cost_variable && all_metrics.filter(one => one.name === 'cost.month').length === 1) view.across = cost_variable;
    scene = scene_of({...view, whole_range: true});
    refill(rows, tried_table(scene));
    refill(losses, tried_losses());
    refill(apart, tried_apart());
    draw();
    (was_in_chart ? chart.querySelector('[tabindex="0"]') : key && rows.querySelector(`[data-key="${key}"]`))?.focus();
  }
  when('compared', () => after_paint(update));
  on_width(chart, draw);
  const forget = () => change_tried({tried: kept.tried.filter(is_in_use)});
  return el(
    'div',
    {class: 'tried'},
    el(
      'div',
      {class: 'heading'},
      el('div', null, el('h2', null, 'Designs that you tried'), hint),
      action('Save chart', () => scene && save('.svg', 'image/svg+xml', chart_as_svg(scene))),
      action('Forget the others', forget, {title: 'Keeps the shown design, the pinned one, and those with a name'}),
    ),
    el('div', {class: 'holder'}, chart, card),
    rows,
    apart,
    losses,
  );
}
