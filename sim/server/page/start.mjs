// The view "Start", and the start of the page.
import {shown_name_field} from './candidates.mjs';
import {picture_part} from './cluster_picture.mjs';
import {compare_view, title_of} from './compare.mjs';
import {assumed_part, deciding_part, settings_part} from './controls.mjs';
import {follow_corrections} from './corrections.mjs';
import {chart_part} from './cost_chart.mjs';
import {save_work} from './document.mjs';
import {edits_part} from './edits.mjs';
import {findings_part} from './findings.mjs';
import {pinning_part, verdict_part} from './heading.mjs';
import {openers} from './opening.mjs';
import {change_requirements, requirements_form} from './requirements.mjs';
import {rival_part} from './side_by_side.mjs';
import {survey_soon} from './survey.mjs';
import {tiles_part} from './tiles.mjs';
import {tried_part} from './tried_board.mjs';

/** @param {ReturnType<typeof openers>} ways */
function start_view({paste, choose}) {
  /** @type {(place: string) => () => void} */
  const plan = place => () => {
    change_requirements({place});
    open_view('advise', 'with focus');
  };
  /** @type {(library: string) => () => void} */
  const show = library => () => {
    open_design({library}, 'library');
    show_view('design', 'with focus');
  };
  /** @type {(title: string, words: string, ...buttons: HTMLElement[]) => HTMLElement} */
  const offer = (title, words, ...buttons) => el('li', null, el('h2', null, title), el('p', null, words), el('div', {class: 'buttons'}, buttons));
  const node = el(
    'div',
    {class: 'welcome'},
    el('h1', null, 'How available is your cluster, and what does it cost?'),
    el('p', null, 'nines estimates how machine, zone and region failures affect Camunda, Kafka, etcd and similar clusters. It never connects to your cluster.'),
    el(
      'ul',
      {class: 'offers'},
      offer(
        'Plan a new cluster',
        'Enter your load and targets. nines searches for the cheapest design that meets them and writes a decision paper.',
        action('In a cloud', plan('cloud')),
        action('On-premises', plan('own')),
      ),
      offer(
        'Check an existing one',
        'Paste or drop its Helm values, manifests or configuration files to see which failures it survives and what to change.',
        action('Paste…', paste),
        action('Choose files…', choose),
      ),
      offer(
        'Look at an example',
        'Change it until it resembles yours, or break a part and watch what happens.',
        action('Camunda', show(setup.usual_example)),
        action('Kafka', show('kafka-three-zones')),
        action('etcd', show('etcd-three-zones')),
        action('Bare metal', show('camunda-bare-metal')),
      ),
    ),
    el('p', {class: 'hint'}, '"Save all" writes your requirements and designs to one file. Use "Open…" to continue from that file.'),
  );
  return {node, enter() {}};
}

async function start_page() {
  // A copy that the browser has saved contains the elements of that moment.
  const [main, files] = ['views', 'files', 'tabs', 'work'].map(id => refill(document.getElementById(id)));
  /** @type {Answered<Setup>} */
  const {answer, errors} = await ask('start', {}, 'Starting');
  if (!answer) return main.append(show_errors(error_box(), errors));
  setup = answer;
  recall(setup.key);
  const notice = Object.assign(error_box(), {id: 'notice'}),
    forgetful = el('p', {id: 'forgetful', class: 'errors', hidden: true}, 'Browser storage is unavailable, so you will lose unsaved work if you reload.'),
    ways = openers();
  main.append(forgetful, notice, ...ways.nodes);
  files.append(action('Open…', ways.choose), action('Save all', save_work));
  const parts = {name: shown_name_field(), deciding: deciding_part(), assumed: assumed_part(), settings: settings_part(), paste: ways.paste};
  const overview = {verdict: verdict_part(), tiles: tiles_part(), pinning: pinning_part(), picture: picture_part(), chart: chart_part()};
  add_view('start', 'Start', start_view(ways));
  add_view('design', 'Design', design_view({...parts, ...overview, findings: findings_part(), tried: tried_part(), survey_soon}));
  add_view('break', 'Break it', break_view(rival_part.bind(null, title_of)));
  add_view('advise', 'Advise', advise_view(requirements_form()));
  add_view('compare', 'Compare', compare_view());
  add_view('take', 'Take it away', take_view(edits_part()));
  follow_corrections();
  if (kept.shown) show_design();
  follow_address(notice);
}
start_page();
