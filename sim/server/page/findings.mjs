// The findings on the shown cluster, the most harmful first. Each has its fix, and the fields that decide it.
import {control_group, controls_named} from './controls.mjs';

/** @typedef {{steps: Step[], lacks_remedy: boolean}} Explained */

/**
 * The row of one subject. It stays the same element while the design changes, so that its fields keep the focus.
 * @param {string} subject
 * @param {(step: Step) => void} apply
 */
function finding_row(subject, apply) {
  const group = control_group(`finding-${subject}`),
    [sign, title, words, fix] = [el('span', {class: 'sign', role: 'img'}), el('h3'), el('span'), el('div', {class: 'fix'})],
    own = el('div', {class: 'own', hidden: true}, group.node),
    opener = action('Set it yourself', toggle, {class: 'link', 'aria-expanded': 'false'}),
    reason = el('details', null, el('summary', null, title), el('p', null, words, ' ', opener)),
    node = el('li', null, sign, reason, fix, own);
  /** @type {Control[]} */
  let controls = [];
  let was_first = false;
  function toggle() {
    own.hidden = !own.hidden;
    opener.setAttribute('aria-expanded', String(!own.hidden));
    group.show(own.hidden ? [] : controls);
  }
  /** @type {(finding: Finding, step: Step | null | undefined) => void} An undefined step is not known yet. */
  function show_fix({harm}, step) {
    const lack = step === undefined ? 'Searching for a fix…' : harm !== 'warning' && 'nines found no simple fix.';
    refill(fix, step ? step_parts(step, () => apply(step)) : el('p', null, lack));
  }
  /** @type {(finding: Finding, design: Design) => void} */
  function show(finding, design) {
    const is_warning = finding.harm === 'warning',
      is_first = finding === design.findings[0];
    // Only the most harmful finding opens by itself, so that all titles and fixes fit on the screen.
    if (is_first !== was_first && own.hidden) reason.open = is_first;
    was_first = is_first;
    node.className = `finding ${finding.harm}`;
    sign.textContent = is_warning ? '▲' : '✗';
    sign.setAttribute('aria-label', is_warning ? 'Warning' : 'Serious');
    refill(title, finding.title);
    refill(words, tight(finding.sentences.join(' ')));
    controls = controls_named(design, finding.keys);
    opener.hidden = controls.length === 0;
    group.show(own.hidden ? [] : controls);
  }
  return {node, show, show_fix};
}

/** @param {Design} design */
function findings_title({findings, recipe}) {
  if (findings.length === 0) return recipe.changes.length > 0 ? '✓ No findings left' : '✓ No findings';
  return findings.length === 1 ? '1 finding' : `${findings.length} findings, worst first`;
}

function findings_part() {
  const [title, list] = [el('h2', {tabindex: -1}), el('ol')],
    to_edits = action('See the changes to your files', () => open_view('take', 'with focus'), {class: 'link'}),
    folder = action('Hide', fold, {class: 'link', 'aria-expanded': 'true'}),
    node = el('div', {id: 'findings', hidden: true}, el('div', {class: 'heading'}, title, folder, to_edits), list);
  /** @type {Map<string, ReturnType<typeof finding_row>>} */
  const rows = new Map();
  /** @type {{id?: string, answer?: Explained}} */
  let explained = {};

  function fold() {
    list.hidden = !list.hidden;
    folder.textContent = list.hidden ? 'Show' : 'Hide';
    folder.setAttribute('aria-expanded', String(!list.hidden));
  }
  /** @param {Step} step */
  function apply({change}) {
    title.focus({preventScroll: true}); // The button is about to be removed.
    if (!kept.wanted) change_design(change.field, change.value);
  }
  // The repair of an obstacle takes a search, which the best changes run.
  function show_repairs() {
    const answer = explained.id === kept.shown?.id ? explained.answer : undefined;
    for (const one of kept.shown?.findings ?? [])
      if (one.harm === 'obstacle') rows.get(one.subject)?.show_fix(one, answer && (answer.steps[0] ?? null));
  }
  when('explained', (/** @type {Explained} */ answer) => {
    explained = {id: kept.shown?.id, answer};
    show_repairs();
  });
  when('shown', (/** @type {Design} */ design) => {
    const {findings, recipe} = design;
    node.hidden = findings.length === 0 && !recipe.imported?.files;
    title.textContent = findings_title(design);
    to_edits.hidden = !recipe.imported?.files || recipe.changes.length === 0;
    folder.hidden = findings.length === 0 || !recipe.imported;
    if (!recipe.imported && list.hidden) fold(); // Only an import has the button that shows them again.
    for (const [subject, row] of rows) {
      if (findings.some(one => one.subject === subject)) continue;
      if (row.node.contains(document.activeElement)) title.focus({preventScroll: true});
      row.node.remove();
    }
    findings.forEach((one, i) => {
      const row = rows.get(one.subject) ?? finding_row(one.subject, apply);
      rows.set(one.subject, row);
      row.show(one, design);
      row.show_fix(one, one.fix);
      if (list.children[i] !== row.node) list.insertBefore(row.node, list.children[i] ?? null);
    });
    show_repairs();
  });
  return node;
}

export {findings_part};
