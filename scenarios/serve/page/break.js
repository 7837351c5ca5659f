'use strict';
// The view "Break it": what can fail, and the film of its failure.
const fault_times = [
  {text: 'To recovery', value: 0},
  {text: '10 s', value: 10},
  {text: '1 min', value: 60},
  {text: '5 min', value: 300},
];

// Notes below the groups. Two say why a node can fail far more requests than its broker.
const fault_kinds = {
  Incident: 'Part of this scenario, with its own faults and times.',
  Broker: 'Only the process stops. Its connections close, so clients notice at once.',
  Node: 'The machine goes silent. Its connections stay open until clients give up.',
};

function break_place(on) {
  keep({fault: {seconds: 0, ...kept.fault, on}});
  open_view('break', 'with focus');
}

// The film sizes its stage by the window, which in a frame follows the film.
function start_film(film) {
  film.documentElement.classList.add('framed');
  // The buttons and the time line belong on the first screen.
  film.querySelector('.whole').after(film.getElementById('legend'));
  film.querySelector('.told').before(film.querySelector('.controls'));
  film.getElementById('stage').style.height = Math.max(innerWidth > 900 ? 340 : 400, Math.min(560, innerHeight - 480)) + 'px';
  const play = film.getElementById('play');
  if (play.textContent === 'Play' && !matchMedia('(prefers-reduced-motion: reduce)').matches) play.click();
}

function break_view() {
  const [title, places, errors, stage] = [el('h1'), el('div'), error_box(), el('div', {class: 'stage'})];
  let filmed = ''; // The design and the fault of the film that is shown.
  const chosen = () => kept.shown?.breakables.find(one => one.on === kept.fault?.on);
  function choose(change) {
    keep({fault: {seconds: 0, ...kept.fault, ...change}});
    play_fault();
  }
  function mark_choice() {
    for (const button of node.querySelectorAll('.chips button'))
      button.setAttribute('aria-pressed', String(button.value === kept.fault?.on || button.value === String(kept.fault?.seconds ?? 0)));
  }
  function show_film({page, answer, command, story, fault_s}) {
    refill(
      stage,
      el('p', {class: 'verdict'}, tight([...answer.sentences, story[0]].join(' '))),
      el('div', {class: 'story'}, story.slice(1).map(text => el('p', null, tight(text)))),
      framed_page('Film of the failure', page, start_film, `#t=${fault_s}`),
      el('h2', null, 'What users notice'),
      alarms(answer.alarms),
      lines(answer.lines),
      el('div', {class: 'buttons'}, action('Save the film', () => save_file('film.html', 'text/html', page))),
      command_box('Command for this film', command),
    );
  }
  async function play_fault() {
    mark_choice();
    await settle();
    if (kept.wanted || kept.view !== 'break') return;
    const wanted = chosen() ? JSON.stringify([kept.shown.id, kept.fault]) : 'nothing';
    if (wanted === filmed) return;
    filmed = '';
    show_errors(errors);
    refill(stage, el('p', {class: 'empty'}, chosen() ? 'Simulating the failure…' : 'Choose what fails. The film shows it second by second, under the load of the design.'));
    if (!chosen()) return;
    const result = await ask('film', {text: kept.shown.text, fault: kept.fault.on, seconds: kept.fault.seconds || undefined}, 'Simulating every command');
    if (result.cancelled === 'by another request') return;
    show_errors(errors, result.errors);
    if (!result.answer) return refill(stage);
    filmed = wanted;
    show_film(result.answer);
    if (stage.getBoundingClientRect().top > innerHeight / 2) stage.scrollIntoView(); // On a narrow screen, it lies below the choices.
  }
  const chips = (legend, buttons) => el('fieldset', null, el('legend', null, legend), el('div', {class: 'chips'}, buttons), fault_kinds[legend] && el('small', null, fault_kinds[legend]));
  when('shown', () => {
    const all = kept.shown.breakables,
      chip = ({group, label, on}) => verbatim('button', {type: 'button', value: on, 'aria-label': `${reworded(group)} ${label}`, onclick: () => choose({on})}, label);
    title.textContent = kept.shown.title;
    refill(places, [...new Set(all.map(one => one.group))].map(group => chips(group, all.filter(one => one.group === group).map(chip))));
    mark_choice();
  });
  const times = chips('For how long', fault_times.map(({text, value}) => el('button', {type: 'button', value, onclick: () => choose({seconds: value})}, text))),
    node = el('div', {class: 'with-sidebar'}, el('div', {class: 'summary'}, title), el('div', {class: 'sidebar'}, times, places), el('div', {class: 'results'}, errors, stage));
  // A film that is out of sight must not go on playing.
  function leave() {
    const play = stage.querySelector('iframe')?.contentDocument.getElementById('play');
    if (play?.textContent === 'Pause') play.click();
  }
  return {node, enter: play_fault, leave};
}
