'use strict';
// Shows the figures of the design that the pointer or the keyboard is on, and marks that design in all panels.

const range_text = (variable, from, to) =>
  is_number(from) &&
  is_number(to) &&
  variable.said(from) !== variable.said(to) &&
  `${variable.said(from).split('\u00a0')[0]} to ${variable.said(to)}`;

function design_card(scene, row) {
  const shown = [...new Set([scene.view.across, ...scene.view.panels, cost_variable])].filter(one => one && !one.is_axis && one.of(row) !== null),
    letter = scene.group_of.get(row)?.letter,
    down = downtime_variable?.figure(row),
    range = down && range_text(downtime_variable, down.rare, down.frequent);
  const facts = [
    ...shown.map(variable => [variable.title, variable.text(row)]),
    range && ['Downtime range', range],
    ...all_scores.filter(one => one.loss && one.unrecorded === 0 && one.texts.length > 1).slice(0, 3).map(one => [one.title, score_column(one).show(row)]),
    row.verdict !== 'none' && [capital(requirement_word) + 's', verdict_words[row.verdict]],
    ['Shortlist', row.shortlist ? 'Yes' : 'No'],
  ].filter(Boolean);
  return [
    el('b', null, (letter ? letter + ': ' : '') + name_of(row)),
    el(
      'dl',
      null,
      facts.flatMap(([label, value]) => [el('dt', null, label), el('dd', null, value)]),
    ),
    ...row.alarms.slice(0, 2).map(alarm => el('p', {class: 'warning'}, shortened(alarm, 160))),
  ];
}

// Returns the function that gives the mark of a row its attributes and listeners. `card` lies in the element that holds the chart.
function pointing(scene, card) {
  const order = scene.plotted.filter(row => scene.view.panels[0].of(row) !== null).sort((a, b) => scene.view.across.of(a) - scene.view.across.of(b)),
    first = order.includes(chosen_row) ? chosen_row : order[0],
    holder = card.parentElement,
    marks_of = row => [...holder.querySelectorAll(`[data-row="${designs.rows.indexOf(row)}"]`)];
  function hide() {
    card.hidden = true;
    holder.querySelectorAll('.pointed').forEach(mark => mark.classList.remove('pointed'));
  }
  function show(row, mark) {
    hide();
    marks_of(row).forEach(one => one.classList.add('pointed'));
    card.replaceChildren(...design_card(scene, row));
    card.hidden = false;
    const at = mark.getBoundingClientRect(),
      all = holder.getBoundingClientRect(),
      left = at.right - all.left + 10;
    card.style.left = Math.max(0, left + card.offsetWidth <= all.width ? left : at.left - all.left - card.offsetWidth - 10) + 'px';
    const fits_below = at.bottom + 6 + card.offsetHeight <= innerHeight;
    card.style.top = (fits_below ? at.bottom + 6 : Math.max(0, at.top - 6 - card.offsetHeight)) - all.top + 'px';
  }
  function step(event, row) {
    if (event.key === 'Escape') return hide();
    const next = order[order.indexOf(row) + ({ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1}[event.key] ?? NaN)];
    if (!next) return;
    event.preventDefault();
    event.currentTarget.setAttribute('tabindex', -1);
    marks_of(next)[0].setAttribute('tabindex', 0);
    marks_of(next)[0].focus();
  }
  hide();
  return (row, is_main) => ({
    'data-row': designs.rows.indexOf(row),
    onmouseenter: event => show(row, event.currentTarget),
    onmouseleave: hide,
    ...(is_main && {
      role: 'img',
      tabindex: row === first ? 0 : -1,
      'aria-label': `${name_of(row)}: ${[scene.view.across, ...scene.view.panels].map(one => `${one.title} ${one.text(row)}`).join(', ')}`,
      onfocus: event => show(row, event.currentTarget),
      onblur: hide,
      onkeydown: event => step(event, row),
    }),
  });
}
