// The requirements and their form. They follow the design, so that an advice answers the same question.

/** @type {(name: string) => boolean} */
const is_trip = name => name.startsWith('rtt:');

/**
 * Saved work may have a city in place of a region, and no cloud. A place that no list has stays as it is.
 * @param {Values} values
 */
function located({cloud, region}) {
  /** @type {(text: string) => string} */
  const letters = text => text.normalize('NFD').toLowerCase().replace(/[^a-z\d]/g, '');
  const offered = setup.regions.filter(one => !cloud || one.cloud === cloud),
    known = offered.find(one => one.value === region) ?? offered.find(one => one.city && letters(one.city) === letters(region));
  return known ? {cloud: known.cloud, region: known.value} : {cloud, region};
}

/** @returns {Values} */
function requirements() {
  const all = Object.fromEntries(setup.advice_values.map(one => [one.name, kept.requirements?.[one.name] ?? one.value])),
    trips = Object.entries(kept.requirements ?? {}).filter(([name]) => is_trip(name));
  return {...all, ...located(all), ...Object.fromEntries(trips)};
}

/** @param {Values} values */
function change_requirements(values) {
  keep({requirements: {...requirements(), ...values}});
  announce('required');
}

/**
 * Saved work may describe its sites in YAML. They have no names here then.
 * @param {Values} values
 */
const site_names = ({sites}) => (sites.startsWith('{') ? [] : [...new Set(sites.split(',').map(one => one.trim().replaceAll(' ', '-')))].filter(Boolean));

/**
 * One value for each pair of sites, named as in ../controls/trip_fields.hpp. The field `round-trips` gives their
 * first values. If it holds a list, as in saved work, it stays in their place.
 * @param {Values} values
 * @returns {FieldValue[]}
 */
function trip_values(values) {
  const most_sites = 3,
    sites = site_names(values).slice(0, most_sites),
    common = values['round-trips'];
  if (values.place !== 'own' || common.startsWith('[')) return [];
  return sites.flatMap((from, i) =>
    sites.slice(i + 1).map(to => {
      const name = `rtt:${[from, to].sort().join()}`;
      return {name, value: values[name] ?? common, choices: [], like: 'round-trips', label: sites.length > 2 ? `Round trip ${from} to ${to}` : ''};
    }),
  );
}

/**
 * The fields that apply, with their values.
 * @returns {FieldValue[]}
 */
function shown_values() {
  const values = requirements(),
    trips = trip_values(values),
    sites = site_names(values).length,
    holding = ['', 'more', values.place, setup.with_instances.includes(values.profile) && 'instances', sites > 2 && 'third'];
  /** @type {(field: Field) => boolean} */
  const applies = ({name, group}) => group.split(' ').every(word => holding.includes(word)) && !(name === 'round-trips' && (sites === 1 || trips.length > 0));
  /** @type {(one: FieldValue) => FieldValue['choices']} */
  function choices_of({name, choices}) {
    if (name === 'region') return setup.regions.filter(one => one.cloud === values.cloud);
    return name === 'cloud' && !values.cloud ? [{value: '', text: 'The one that has the region'}, ...choices] : choices;
  }
  const own = setup.advice_values.filter((_, i) => applies(setup.advice_fields[i]));
  return [...own.map(one => ({...one, value: values[one.name], choices: choices_of(one)})), ...trips];
}

// What the form shows, and the advice gets.
const asked_requirements = () => Object.fromEntries(shown_values().map(one => [one.name, one.value]));

/**
 * Another cloud starts in the same city, or else in its nearest region.
 * @param {string} cloud
 * @returns {Values}
 */
function moved_to(cloud) {
  const now = requirements(),
    [first] = setup.regions.filter(one => one.cloud === cloud),
    region = setup.regions.find(one => one.cloud === now.cloud && one.value === now.region)?.nearest[cloud] ?? first?.value;
  return {cloud, region: region ?? now.region};
}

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
    take_over = action('Copy the product, location, load and target from the current design', () => change_requirements(kept.shown?.requirements ?? {}), {class: 'link'}),
    summary = el('summary'),
    fold = el('details', null, summary, more.node);
  function show() {
    const asked = asked_requirements(),
      values = shown_values(),
      given = setup.advice_fields.filter(one => is_folded(one) && asked[one.name]);
    take_over.hidden = !kept.shown;
    for (const form of [main, more]) form.show(values);
    summary.textContent = ['More requirements', ...given.map(one => `${one.label}: ${shortened(asked[one.name], 30)}`)].join('. ');
  }
  /** @param {{target: HTMLInputElement}} event */
  function oninput({target}) {
    keep({has_own_requirements: true});
    const name = target.id.replace('advice-', '');
    change_requirements(name === 'cloud' ? moved_to(target.value) : {[name]: target.value.trim()});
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

export {asked_requirements, change_requirements, is_trip, requirements, requirements_form};
