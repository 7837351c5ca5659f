'use strict';
// A box for YAML, with line numbers and with errors at their lines. What is typed there survives a reload.

// `name` is the origin of its requests. `apply` is called for Ctrl+Enter. `base` of the result sets the text that the box has while nothing is typed.
function text_editor(name, label, apply, on_draft) {
  const area = el('textarea', {'aria-label': label, spellcheck: 'false', wrap: 'off', autocapitalize: 'off', autocomplete: 'off'}),
    gutter = el('div', {class: 'gutter', 'aria-hidden': 'true'}),
    list = error_box();
  let base = '',
    wrong_lines = new Set();
  function draw() {
    // A style sheet writes the numbers. Only the first lines of a very long text get one.
    const count = Math.min(5000, area.value.split('\n').length);
    refill(gutter, Array.from({length: count}, (_, i) => el('div', {class: wrong_lines.has(i + 1) && 'wrong'})));
    gutter.scrollTop = area.scrollTop;
    on_draft?.(area.value !== base);
  }
  function go_to(line) {
    const all = area.value.split('\n'),
      start = all.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0);
    area.focus();
    area.setSelectionRange(start, start + (all[line - 1]?.length ?? 0));
    area.scrollTop = (line - 4) * parseFloat(getComputedStyle(area).lineHeight);
  }
  function mark(errors = []) {
    wrong_lines = new Set(errors.map(error => error.line));
    area.setAttribute('aria-invalid', String(errors.length > 0));
    const item = ({line, what}) => el('p', null, line > 0 && action(`Line ${line}`, () => go_to(line), {class: 'link'}), verbatim('span', null, sentence(what)));
    refill(list, errors.slice(0, 20).map(item));
    draw();
  }
  function discard() {
    keep({drafts: {...kept.drafts, [name]: undefined}});
    area.value = base;
    mark();
  }
  area.addEventListener('input', () => {
    keep({drafts: {...kept.drafts, [name]: area.value === base ? undefined : area.value}});
    draw();
  });
  // What was typed while the server worked stays.
  when('answered', ({origin, text, errors, cancelled}) => origin === name && (errors || cancelled || text !== area.value ? mark(errors) : discard()));
  area.addEventListener('scroll', () => (gutter.scrollTop = area.scrollTop));
  area.addEventListener('keydown', event => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && apply());
  return {
    node: el('div', null, el('div', {class: 'editor'}, gutter, area), list),
    text: () => area.value,
    discard,
    base(text) {
      base = text;
      const wanted = kept.drafts[name] ?? text;
      if (area.value !== wanted) area.value = wanted;
      draw();
    },
  };
}
