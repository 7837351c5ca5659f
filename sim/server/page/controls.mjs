// Fields for the keys that decide a verdict, for those that replace an assumption, and for any other key.

/**
 * @param {Design} design
 * @param {string[]} names Paths of keys, or names of fields. Those that do not apply are left out.
 * @returns {Control[]}
 */
function controls_named(design, names) {
  /** @type {(name: string, wanted: string) => boolean} */
  const stands_for = (name, wanted) => name === wanted || name.startsWith(`${wanted}:`);
  const own = setup.design_fields.flatMap(field =>
    design.values.filter(value => stands_for(value.name, field.name)).map(value => ({field: {...field, name: value.name}, value})),
  );
  const all = [...own, ...design.controls.keys];
  return [...new Set(names.flatMap(name => all.filter(({field}) => stands_for(field.name, name) || field.name === `key:${name}`)))];
}

/**
 * Fields that come and go with the design. One that stays keeps its element, and so the focus.
 * @param {string} origin
 */
function control_group(origin) {
  /** @type {Map<string, ReturnType<typeof form_field>>} */
  const fields = new Map();
  const list = el('div', {class: 'fields keys'}),
    errors = error_box();
  /** @type {(name: string, value: string) => unknown} */
  const commit = (name, value) => change_design(name, value, origin);

  /** @param {Control[]} controls */
  function show(controls) {
    for (const [name, one] of fields) {
      if (controls.some(control => control.field.name === name)) continue;
      one.node.remove();
      fields.delete(name);
    }
    controls.forEach(({field, value}, i) => {
      const one = fields.get(field.name) ?? form_field(origin, field, 'shown', commit);
      fields.set(field.name, one);
      one.show(value, field);
      if (list.children[i] !== one.node) list.insertBefore(one.node, list.children[i] ?? null);
    });
  }
  when('answered', (/** @type {Ended} */ ended) => {
    const all = (ended.origin === origin && ended.errors) || [];
    for (const [name, one] of fields) show_errors(one.errors, all.filter(error => error.source === name));
    show_errors(errors, all.filter(error => !fields.has(error.source ?? '')));
  });
  return {node: el('div', null, errors, list), show};
}

function deciding_part() {
  const group = control_group('deciding'),
    title = el('h2'),
    node = el('div', {class: 'box deciding', hidden: true}, title, group.node);
  when('shown', (/** @type {Design} */ design) => {
    const in_findings = design.findings.flatMap(one => one.keys),
      controls = controls_named(design, design.controls.deciding.filter(key => !in_findings.includes(key)));
    title.textContent = found.run.design_verdict.kind === 'met' ? 'What decides the warnings' : 'What decides the verdict';
    node.hidden = controls.length === 0;
    group.show(controls);
  });
  return node;
}

/**
 * What an import has made up, and the user has not replaced since.
 * @param {Recipe} recipe
 */
function still_assumed({imported, changes}) {
  // A proposed change has a line PATH=VALUE for each of its keys.
  const paths = changes.flatMap(one => (one.field === 'set' ? one.value.split('\n').map(line => line.split('=')[0]) : [])),
    given = [...changes.map(one => one.field), ...paths, ...paths.map(path => `key:${path}`)],
    moves_nodes = ['brokers', 'replicas', 'zones', 'regions'].some(field => given.includes(field));
  return (imported?.assumed ?? [])
    .filter(one => !given.includes(one.field))
    .map(one => (moves_nodes && one.field.endsWith('.nodes') ? {...one, words: 'the number of nodes'} : one));
}

function assumed_part() {
  const group = control_group('assumed'),
    words = el('span');
  when('shown', (/** @type {Design} */ {recipe, controls}) => {
    const all = [...still_assumed(recipe).map(one => one.words), ...controls.assumptions],
      names = [...(recipe.imported?.assumed ?? []).map(one => one.field), ...controls.assumed];
    words.textContent = tight(`${all.join(', ') || 'the defaults of the product'}. `);
    if (kept.shown) group.show(controls_named(kept.shown, names));
  });
  const summary = el('summary', null, el('b', null, 'Assumed: '), words, el('u', null, 'Enter your own values'));
  return el('details', {class: 'assumptions'}, summary, group.node);
}

function settings_part() {
  const pause_ms = 250,
    group = control_group('settings'),
    query = el('input', {id: 'key-search', type: 'search', placeholder: 'such as timeout', autocomplete: 'off'}),
    status = el('small', {role: 'status'});
  let timer = 0;
  async function search() {
    if (kept.view !== 'design' || !(await settle()) || !kept.shown) return;
    const asked = query.value;
    /** @type {Answered<{keys: Control[], count: number}>} */
    const {answer} = await ask('keys', {text: kept.shown.text, query: asked}, 'Searching');
    if (!answer || asked !== query.value) return;
    const rest = answer.count - answer.keys.length;
    status.textContent = `Found ${counted(answer.count, 'setting', 'settings')}.${rest > 0 ? ` Add a word to see the other ${rest}.` : ''}`;
    group.show(answer.keys);
  }
  function update() {
    clearTimeout(timer);
    if (kept.view !== 'design') query.value = '';
    if (query.value.trim()) {
      timer = setTimeout(search, pause_ms);
    } else if (kept.shown) {
      status.textContent = '';
      group.show(controls_named(kept.shown, kept.shown.controls.usual));
    }
  }
  query.addEventListener('input', update);
  when('shown', update);
  const search_field = el('div', {class: 'field'}, el('label', {for: query.id}, 'Find any setting'), query, status);
  return el('details', {class: 'settings'}, el('summary', null, 'More settings'), search_field, group.node);
}

export {assumed_part, control_group, controls_named, deciding_part, settings_part, still_assumed};
