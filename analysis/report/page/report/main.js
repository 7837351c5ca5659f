'use strict';
// The page: the decision paper if there is one, the answer, the designs if there are several, and the sections of one scenario and one of its clusters.
const of_designs = designs ? [designs_section(), designs_answer_section()].filter(Boolean) : [],
  of_scenario = el('div', {id: 'scenario'});

function draw_sections() {
  const shown = found
    ? [designs && answer_section(), places_section(), downtime_section(), load_section(), cost_section(), trust_section()].filter(Boolean)
    : [];
  of_scenario.replaceChildren(...shown, el('footer', null, source()));
  document
    .getElementById('links')
    .replaceChildren(...[...of_designs, ...shown].map(one => el('a', {href: '#' + one.id}, one.getAttribute('aria-label'))));
}

function program() {
  const {version, build} = found?.run ?? designs;
  return build ? `nines ${version} (build ${build})` : 'an earlier version of nines';
}

function source() {
  if (!found) return `Calculated by ${program()}.`;
  const {scenario, seed} = found.run;
  return `Calculated by ${program()}, scenario ${scenario.name}${scenario.hash && ` (${scenario.hash})`}, seed ${seed}.`;
}

// Lists of scenarios and clusters, where there are several.
function choices() {
  const list = (title, all, choose) =>
    all.length > 1 &&
    menu(
      title,
      all.map(one => ({text: one.name, value: one})),
      all[0],
      choose,
    );
  const clusters = el('span');
  function show_scenario(answer) {
    found = answer;
    show_cluster(found?.clusters?.[0] ?? no_cluster);
    clusters.replaceChildren(list('Cluster', found?.clusters ?? [], show_cluster) || '');
  }
  function show_cluster(one) {
    cluster = one;
    draw_sections();
  }
  const scenarios = list('Scenario', answers, show_scenario);
  show_scenario(found);
  return (scenarios || clusters.firstElementChild) && el('div', {class: 'choose controls screen'}, scenarios, clusters);
}

const page_name = designs?.name ?? found.name,
  header = document.getElementById('answer');
header.classList.toggle('brief', designs !== null);
header.append(
  el('nav', {'aria-label': 'Sections'}, el('b', null, shortened(paper ? 'Details' : page_name, 60)), el('span', {id: 'links'})),
  ...(designs ? designs_header() : scenario_header()).filter(Boolean),
);
if (paper) {
  header.before(paper_section(program()));
  fit_to_a4(header.previousElementSibling);
}
document.title = `${page_name}: ${document.querySelector('h1').textContent}`;
document.getElementById('sections').append(...[...of_designs, choices(), of_scenario].filter(Boolean));
