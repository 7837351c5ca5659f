'use strict';
// A form whose fields the server describes.

function stepper(field, input, commit) {
  const step = by => () => {
    const next = Math.min(field.most, Math.max(1, (parseInt(input.value) || 1) + by));
    if (String(next) === input.value) return;
    input.value = next;
    commit();
  };
  // The arrow keys do the same in the field itself.
  const button = (sign, word, by) => el('button', {type: 'button', tabindex: -1, 'data-word': word, onclick: step(by)}, sign);
  return el('div', {class: 'stepper'}, button('−', 'Fewer', -1), input, button('+', 'More', 1));
}

// `help` is 'shown' or 'hint'. `commit` gets the name and the new value.
function form_field(prefix, field, help, commit) {
  const id = `${prefix}-${field.name}`,
    common = {id, title: help === 'hint' ? field.help : field.name.match(/^key:(.*)/)?.[1], 'aria-describedby': `${id}-about`},
    label = el('label', {for: id}),
    errors = error_box(),
    moved = el('small', {class: 'moved', role: 'status'});
  const input = {
    choice: () => el('select', common),
    count: () => el('input', {...common, type: 'number', min: 1, max: field.most, inputmode: 'numeric'}),
    text: () => el('input', {...common, type: 'text', autocomplete: 'off', spellcheck: 'false'}),
  }[field.kind]();
  let is_edited = false; // The user is typing, so an answer that arrives must not replace the text.
  function changed() {
    is_edited = false;
    commit(field.name, input.value.trim());
  }
  input.addEventListener('input', () => (is_edited = true));
  input.addEventListener('change', changed);
  const node = el(
    'div',
    {class: `field ${field.kind}${field.help.length > 200 ? ' wordy' : ''}`, 'data-name': field.name},
    label,
    field.kind === 'count' ? stepper(field, input, changed) : input,
    el('div', {id: `${id}-about`}, errors, moved, help === 'shown' && field.help !== '' && verbatim('small', null, field.help)),
  );
  // The default of a key depends on the design, so `described` may be newer than `field`.
  function show(given, described = field) {
    if (field.kind === 'text') input.placeholder = described.usual ? `default: ${described.usual}` : field.example && `such as ${field.example}`;
    node.hidden = !given;
    node.classList.toggle('labelled', Boolean(given?.label));
    refill(label, given?.label ? verbatim('span', null, given.label) : field.label);
    for (const button of node.querySelectorAll('.stepper button'))
      button.setAttribute('aria-label', `${button.dataset.word} ${label.textContent.toLowerCase()}`); // The noun depends on the product.
    moved.textContent = given?.was ? `Changed too, from ${given.was}` : '';
    if (!given || (is_edited && document.activeElement === input)) return;
    const all = given.choices.some(one => one.value === given.value) ? given.choices : [...given.choices, {value: given.value, text: given.value}],
      choices = JSON.stringify(all);
    if (field.kind === 'choice' && input.dataset.choices !== choices) refill(input, all.map(({value, text}) => verbatim('option', {value}, text)));
    input.dataset.choices = choices;
    input.value = given.value;
  }
  return {name: field.name, node, input, errors, show};
}

// `show` takes the values of the fields that apply. `mark` shows each error at the field that is its source, and returns the others.
// A value named FIELD:WHICH gets its own copy of that field, or of the field that `like` names, for as long as it is shown.
function form_of(prefix, fields, help, commit) {
  const own = fields.map(field => form_field(prefix, field, help, commit)),
    copies = new Map();
  function show(values) {
    for (const [name, one] of copies) {
      if (values.some(value => value.name === name)) continue;
      one.node.remove();
      copies.delete(name);
    }
    fields.forEach((field, i) => {
      own[i].show(values.find(value => value.name === field.name));
      let last = own[i].node;
      for (const value of values.filter(one => one.like === field.name || one.name.startsWith(`${field.name}:`))) {
        const copy = copies.get(value.name) ?? form_field(prefix, {...field, name: value.name}, help, commit);
        copies.set(value.name, copy);
        copy.show(value);
        if (last.nextSibling !== copy.node) last.after(copy.node);
        last = copy.node;
      }
    });
  }
  return {
    node: el('div', {class: 'fields'}, own.map(one => one.node)),
    show,
    mark(errors = []) {
      const all = [...own, ...copies.values()];
      for (const one of all) show_errors(one.errors, errors.filter(error => error.source === one.name));
      return errors.filter(error => !all.some(one => one.name === error.source));
    },
  };
}
