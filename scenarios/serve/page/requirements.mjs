// The requirements and their form. They follow the design, so that an advice answers the same question.

/** @returns {Values} */
const requirements = () => Object.fromEntries(setup.advice_values.map(one => [one.name, kept.requirements?.[one.name] ?? one.value]));

/** @param {Values} values */
function change_requirements(values) {
  keep({requirements: {...requirements(), ...values}});
  announce('required');
}

/** @param {Field} field */
function applies(field) {
  const {place, profile} = requirements(),
    holding = ['', 'more', place, setup.with_instances.includes(profile) && 'instances'];
  return field.group.split(' ').every(word => holding.includes(word));
}

// What the form shows, and the advice gets.
const asked_requirements = () => Object.fromEntries(setup.advice_fields.filter(applies).map(({name}) => [name, requirements()[name]]));

/**
 * Once the user has filled in the form, only what they change in a design of its product is taken over.
 * @param {Accepted} event
 */
function follow_design({before, shown, origin, fields}) {
  if (['advice', 'document'].includes(origin)) return;
  if (!kept.has_own_requirements) return change_requirements(shown.requirements);
  if ((!fields && origin !== 'editor') || before?.requirements.profile !== requirements().profile) return;
  change_requirements(Object.fromEntries(Object.entries(shown.requirements).filter(([name, value]) => value !== before?.requirements[name])));
}
when('accepted', follow_design);

function requirements_form() {
  /** @type {(field: Field) => boolean} */
  const is_folded = field => field.group.startsWith('more');
  const [main, more] = [false, true].map(folded => form_of('advice', setup.advice_fields.filter(one => is_folded(one) === folded), 'shown', () => {})),
    take_over = action('Take product, place, load and target from the shown design', () => change_requirements(kept.shown?.requirements ?? {}), {class: 'link'}),
    summary = el('summary'),
    fold = el('details', null, summary, more.node);
  function show() {
    const asked = asked_requirements(),
      values = setup.advice_values.filter(one => one.name in asked).map(one => ({...one, value: asked[one.name]})),
      given = setup.advice_fields.filter(one => is_folded(one) && asked[one.name]);
    take_over.hidden = !kept.shown;
    for (const form of [main, more]) form.show(values);
    summary.textContent = ['More requirements', ...given.map(one => `${one.label}: ${shortened(asked[one.name], 30)}`)].join('. ');
  }
  /** @param {{target: HTMLInputElement}} event */
  function oninput({target}) {
    keep({has_own_requirements: true});
    change_requirements({[target.id.replace('advice-', '')]: target.value.trim()});
  }
  /**
   * Shows each error at its field, and returns the others.
   * @param {Problem[]} errors
   */
  function mark(errors = []) {
    const rest = more.mark(errors);
    fold.open ||= rest.length < errors.length;
    return main.mark(rest);
  }
  when('required', show);
  when('shown', show);
  show();
  return {node: el('div', {oninput}, take_over, main.node, fold), values: asked_requirements, mark};
}

export {change_requirements, requirements, requirements_form};
