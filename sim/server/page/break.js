'use strict';
// The view "Break it": what can fail, and the film of its failure.
const fault_times = [
  {text: 'Automatic', value: 0},
  {text: '10 s', value: 10},
  {text: '1 min', value: 60},
  {text: '5 min', value: 300},
];

// Notes below the groups. Two say why a node can fail far more requests than its broker.
const fault_kinds = {
  Incident: 'This scenario defines the faults and their timing.',
  Broker: 'Only the process stops. Its connections close, so clients notice at once.',
  Node: 'The machine stops responding. Its connections stay open until clients time out.',
};

// Every design has these places, so they also suit two designs.
const leader_places = [
  {group: 'Where the leader runs', label: 'Broker', on: 'leader'},
  {group: 'Where the leader runs', label: 'Node', on: 'leader/node'},
  {group: 'Where the leader runs', label: 'Zone', on: 'leader/zone'},
  {group: 'Where the leader runs', label: 'Region', on: 'leader/region'},
  {group: 'Two crashes at once', label: 'The leader and a follower', on: 'leader,follower'},
];

/**
 * Explains why the film's times differ from the mark that "Design" shows for the same kind of failure.
 * @param {{group: string, label: string}} place
 */
function mark_note(place) {
  const level = (leader_places.includes(place) ? place.label : place.group).toLowerCase(),
    {mark, text} = kept.shown.overview.board.rows[0].marks[level] ?? {};
  if (!mark || !/\d/.test(text)) return false;
  const why =
    mark === 'good'
      ? 'Recovery also waits for client timeouts and normal latency.'
      : `That is for the worst ${level} and a failure of average length. The film simulates only this one failure.`;
  return el('p', {class: 'hint mark-note'}, tight(`"Design" says that requests fail for ${text.slice(2)} after a ${level} failure. ${why}`));
}

function break_place(on) {
  keep({fault: {seconds: 0, ...kept.fault, on}});
  open_view('break', 'with focus');
}

function start_film(film, is_pair) {
  film.documentElement.classList.add('framed');
  if (is_pair) return; // Its first picture shows the difference.
  const play = film.getElementById('play');
  if (play.textContent === 'Play' && !matchMedia('(prefers-reduced-motion: reduce)').matches) play.click();
}

function break_view(rival_part) {
  const [title, places, errors, stage] = [el('h1'), el('div'), error_box(), el('div', {class: 'stage'})];
  let filmed = ''; // The design and the fault of the film that is shown.
  const rival = rival_part(play_fault),
    breakables = () => [...leader_places, ...kept.shown.breakables],
    chosen = () => kept.shown && breakables().find(one => one.on === kept.fault?.on);
  function choose(change) {
    keep({fault: {seconds: 0, ...kept.fault, ...change}});
    play_fault();
  }
  function mark_choice() {
    for (const button of node.querySelectorAll('.chips button[value]'))
      button.setAttribute('aria-pressed', String(button.value === kept.fault?.on || button.value === String(kept.fault?.seconds ?? 0)));
  }
  // The film of two designs tells their results itself.
  function show_film({page, answer, command, story}, other) {
    const save = [action('Save the film', () => save_file('film.html', 'text/html', page))];
    if (other) save.push(action('Save other.yaml', () => save_file('other.yaml', 'text/yaml', other.text)));
    refill(
      stage,
      !other && el('p', {class: 'verdict'}, tight(answer.sentences.join(' '))),
      !other && mark_note(chosen()),
      framed_page('Film of the failure', page, film => start_film(film, other)),
      !other && el('h2', null, 'What users notice'),
      el('div', {class: 'story'}, story.map(text => el('p', null, tight(text)))),
      !other && lines(answer.lines),
      el('div', {class: 'buttons'}, save),
      command_box('Command for this film', command),
    );
  }
  async function play_fault() {
    mark_choice();
    await settle();
    if (kept.wanted || kept.view !== 'break') return;
    const pairing = rival.request(),
      wanted = chosen() ? JSON.stringify([kept.shown.id, kept.fault, pairing]) : 'nothing';
    if (kept.shown) title.textContent = pairing.other ? `${pairing.other.name} and ${pairing.name}` : kept.shown.title;
    if (wanted === filmed) return;
    filmed = '';
    show_errors(errors);
    refill(stage, el('p', {class: 'empty'}, chosen() ? 'Simulating the failure…' : 'Choose what fails. The film shows the failure second by second, under load.'));
    if (!chosen()) return;
    const asked = {text: kept.shown.text, fault: kept.fault.on, seconds: kept.fault.seconds || undefined, ...pairing},
      result = await ask('film', asked, 'Simulating every command');
    if (result.cancelled === 'by another request') return;
    show_errors(errors, result.errors);
    if (!result.answer) return refill(stage);
    filmed = wanted;
    show_film(result.answer, pairing.other);
    if (stage.getBoundingClientRect().top > innerHeight / 2) stage.scrollIntoView(); // On a narrow screen, it lies below the choices.
  }
  const chips = (legend, buttons) => el('fieldset', null, el('legend', null, legend), el('div', {class: 'chips'}, buttons), fault_kinds[legend] && el('small', null, fault_kinds[legend]));
  when('shown', () => {
    const all = breakables(),
      chip = one => {
        const {group, label, on} = one,
          words = leader_places.includes(one) ? reworded(label) : label;
        return verbatim('button', {type: 'button', value: on, 'aria-label': `${reworded(group)} ${words}`, onclick: () => choose({on})}, words);
      };
    title.textContent = kept.shown.title;
    refill(places, [...new Set(all.map(one => one.group))].map(group => chips(group, all.filter(one => one.group === group).map(chip))));
    mark_choice();
  });
  const times = chips('Duration of the failure', fault_times.map(({text, value}) => el('button', {type: 'button', value, onclick: () => choose({seconds: value})}, text))),
    sidebar = el('div', {class: 'sidebar'}, rival.node, times, places),
    node = el('div', {class: 'with-sidebar'}, el('div', {class: 'summary'}, title), sidebar, el('div', {class: 'results'}, errors, stage));
  // A film that is out of sight must not go on playing.
  function leave() {
    const play = stage.querySelector('iframe')?.contentDocument.getElementById('play');
    if (play?.textContent === 'Pause') play.click();
  }
  when('compared', rival.update);
  function enter() {
    rival.update();
    return play_fault();
  }
  return {node, enter, leave};
}
