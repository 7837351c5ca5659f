// A distance or a price is a fact, not a choice. When the user corrects one, every candidate gets it, so that no
// design wins a comparison only because it knows better. session.js evaluates the corrected candidates again.
import {name_design} from './candidates.mjs';
import {asked_requirements, is_trip} from './requirements.mjs';

/** @type {(field: string) => boolean} */
const is_price = field => field.startsWith('key:costs.servicePrices.');

/**
 * An emptied field leaves no change in the recipe.
 * @param {Accepted} event
 * @returns {Change[]}
 */
function corrected_facts({shown, origin, fields = []}) {
  if (origin === 'advice') return Object.entries(asked_requirements()).flatMap(([field, value]) => (is_trip(field) ? [{field, value}] : []));
  const value_of = (/** @type {string} */ field) =>
    [...shown.values, ...shown.controls.keys.map(one => one.value)].find(one => one.name === field)?.value ?? '';
  return fields.filter(field => is_trip(field) || is_price(field)).map(field => ({field, value: value_of(field)}));
}

/** @param {Accepted} event */
function correct_candidates(event) {
  const {before, shown, fields} = event,
    facts = corrected_facts(event),
    earlier = kept.tried.find(one => one.id === before?.id);
  if (facts.length === 0) return;
  // The earlier design stays in the chart without its name, so that the arrow shows what the correction did.
  if (earlier?.name && fields?.length === facts.length) name_design(shown.id, earlier.name);
  /** @type {(one: Tried) => Tried} */
  function corrected(one) {
    const own = facts.filter(({field}) => is_trip(field) || one.parts.cloud === shown.overview.parts.cloud);
    if (!one.name || one.id === shown.id || own.length === 0) return one;
    return {...one, corrections: [...(one.corrections ?? []), ...own]};
  }
  keep({tried: kept.tried.map(corrected)});
}

const follow_corrections = () => when('accepted', correct_candidates);

export {follow_corrections};
