// The part of "Take it away" that lists the changes to an imported cluster, in the keys of the user's own files.

/**
 * @typedef {{resource: string, key: string, value: string, file: string, line: number, note: string}} OwnKey
 * @typedef {{at: OwnKey, to: string}} Edit
 * @typedef {{kind: string, edits: Edit[], others: {words: string, at: OwnKey}[]}} Edits
 */

const pasted_file = 'pasted-text';

/** @param {OwnKey} at */
const line_said = ({file, line}) => (line === 0 ? '' : file === pasted_file ? `line ${line}` : `${file}, line ${line}`);

/**
 * @param {OwnKey} at
 * @param {string} kind
 */
function place_said(at, kind) {
  const usual = kind === 'kafka' ? 'the server.properties of every node' : 'your values';
  return [at.resource, line_said(at)].filter(Boolean).join(', ') || usual;
}

/**
 * The text before the new value. A key that ends with [] is a list that gets one more item.
 * @param {OwnKey} at
 */
const edit_lead = ({key, value}) => (key.endsWith('[]') ? `${key.slice(0, -2)}: add ` : `${key}: ${value || 'not set'} → `);

/**
 * The same edit in many topics or files is one item.
 * @param {Edits} answer
 */
function edit_items({kind, edits}) {
  const most_places = 4;
  /** @type {Map<string, Edit[]>} */
  const alike = new Map();
  for (const one of edits) {
    const text = edit_lead(one.at) + one.to;
    alike.set(text, [...(alike.get(text) ?? []), one]);
  }
  return [...alike.values()].map(all => {
    const [{at, to}] = all,
      places = all.slice(0, most_places).map(one => place_said(one.at, kind)),
      more = all.length > most_places ? `; and ${all.length - most_places} more, which the saved list names` : '';
    const change = verbatim('code', null, edit_lead(at));
    change.append(verbatim('b', null, to));
    return el('li', null, change, verbatim('small', null, `In ${places.join('; ')}${more}. ${at.note}`.trim()));
  });
}

/** @param {OwnKey} at */
const other_remark = at => [at.line > 0 && `The value came from ${line_said(at)}.`, at.note].filter(Boolean).join(' ');

/** @param {Edits} answer */
function others_part({kind, others}) {
  const item = (/** @type {Edits['others'][number]} */ {words, at}) => el('li', null, verbatim('span', null, words), verbatim('small', null, other_remark(at)));
  if (others.length === 0) return [];
  if (kind === 'other') {
    const limit = "nines can name the exact keys only for Camunda Helm values, Strimzi resources and Kafka properties.";
    return [el('p', {class: 'hint'}, `${limit} For your files, it describes the changes instead.`), el('ul', {class: 'others'}, others.map(item))];
  }
  return [
    el('h3', null, 'Other changes'),
    el('p', {class: 'hint'}, 'These changes do not map to a single key in your files.'),
    el('ul', {class: 'others'}, others.map(item)),
  ];
}

/** @param {Edits} answer */
function list_as_text({kind, edits, others}) {
  const own = edits.map(({at, to}) => `${place_said(at, kind)}: ${edit_lead(at)}${to}${at.note && `\n  ${at.note}`}`),
    rest = others.map(({words, at}) => `${words}${other_remark(at) && `\n  ${other_remark(at)}`}`);
  return [...own, ...(rest.length > 0 ? ['Without a known key:', ...rest] : []), ''].join('\n');
}

function edits_part() {
  const node = el('div', {class: 'edits', hidden: true});
  let listed_design = '';
  /** @type {(...parts: unknown[]) => void} */
  const show = (button, ...parts) => refill(node, el('div', {class: 'heading'}, el('h2', null, 'Changes to your files'), button), ...parts);

  /** @param {Edits} answer */
  function show_list(answer) {
    if (answer.edits.length + answer.others.length === 0) return show(null, el('p', {class: 'hint'}, 'None. The design is the cluster that your files describe.'));
    const save = action('Save the list', () => save_file('changes.txt', 'text/plain', list_as_text(answer)));
    show(save, answer.edits.length > 0 && el('ul', {class: 'own'}, edit_items(answer)), others_part(answer));
  }
  async function update() {
    if (!(await settle()) || !kept.shown || kept.view !== 'take') return;
    const {text, recipe} = kept.shown,
      files = recipe.imported?.files,
      design = text + files;
    if (!files || listed_design === design) return;
    /** @type {Answered<Edits>} */
    const {answer, errors} = await ask('edits', {text, files}, 'Listing the changes');
    if (kept.shown.text !== text) return;
    if (errors) show(null, show_errors(error_box(), errors));
    if (!answer) return;
    listed_design = design;
    show_list(answer);
  }
  when('shown', (/** @type {Design} */ {recipe: {imported}}) => {
    listed_design = '';
    node.hidden = !imported;
    const lack = 'This work was saved without the keys of your files. Paste the files again to get the list.';
    show(null, el('p', {class: 'hint'}, imported?.files ? 'Listing the changes…' : lack));
  });
  when('answered', () => void setTimeout(update));
  return {node, update};
}

export {edits_part};
