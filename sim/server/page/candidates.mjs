// The names of designs. A named design is a candidate, and a change leaves it as it is.
const own_name = 'What I have',
  advice_name = 'Advice';

// These say what is asked of a design, and make no other design of it.
const demand_fields = ['load', 'tasks', 'target', 'key:cluster.load.busyHours', 'key:costs.convertTo'];

/**
 * A distance is a fact about the places, so it corrects a design too.
 * @param {string} field
 */
const is_demand = field => demand_fields.includes(field) || /^(rtt|key:topology\.distances)/.test(field);

const candidates = () => kept.tried.filter(one => one.name);

/** @param {string | undefined} id */
const name_of_design = id => kept.tried.find(one => one.id === id)?.name;

/**
 * A design that has this name loses it.
 * @param {string} id
 * @param {string} name Empty: the design is no longer a candidate.
 */
function name_design(id, name) {
  /** @type {(one: Tried) => string | undefined} */
  const new_name = one => (one.id === id ? name : one.name !== name && one.name) || undefined;
  keep({tried: kept.tried.map(one => ({...one, name: new_name(one)}))});
}

/** @param {string} name */
function free_name(name) {
  let free = name;
  for (let number = 2; candidates().some(one => one.name === free); ++number) free = `${name} ${number}`;
  return free;
}

/** @param {Pick<Tried, 'recipe'>} design */
const is_example = ({recipe}) => Boolean(recipe.library) && recipe.changes.length === 0;

/** @param {Accepted} event */
function give_usual_name({before, shown, origin, fields = []}) {
  const earlier = name_of_design(before?.id);
  if (name_of_design(shown.id)) return;
  const is_correction = origin === 'assumed' || (fields.length > 0 && fields.every(is_demand));
  if (origin === 'advice') {
    if (before && !earlier && !is_example(before) && before.product === shown.product) name_design(before.id, free_name('My design'));
    name_design(shown.id, free_name(advice_name));
  } else if (['paste', 'file', 'start'].includes(origin) && !shown.recipe.library) {
    name_design(shown.id, free_name(own_name));
  } else if (is_correction && earlier && !earlier.startsWith(advice_name)) {
    name_design(shown.id, earlier);
  }
}
when('accepted', give_usual_name);

/**
 * @param {string} label
 * @param {() => string | undefined} id_of The design that it names.
 */
function name_field(label, id_of) {
  const input = el('input', {class: 'naming', 'aria-label': label, placeholder: 'Name it to keep it', maxlength: 40});
  input.value = name_of_design(id_of()) ?? '';
  input.addEventListener('change', () => {
    const id = id_of();
    if (!id) return;
    name_design(id, '');
    name_design(id, free_name(input.value.trim()));
    change_tried({});
  });
  return input;
}

function shown_name_field() {
  const input = name_field('Name of this design', () => kept.shown?.id),
    update = () => (input.value = name_of_design(kept.shown?.id) ?? '');
  when('shown', update);
  when('compared', update);
  return input;
}

export {candidates, is_example, name_design, name_field, shown_name_field};
