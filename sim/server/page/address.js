'use strict';
// The design and the view in the address, so that Back undoes a change and a link shares it.
//   #from=camunda-three-zones&brokers=5&view=break   A scenario of the library, and its changes in their order.
//   #own=1x9k2f                                      Any other design. Its recipe stays in this tab, under that random key.
//   #scenario=apiVersion…                            A link with the whole scenario. Only the user's request makes one.

function own_key(recipe) {
  const known = kept.own.find(one => recipe_key(one.recipe) === recipe_key(recipe));
  if (known) return known.key;
  const key = crypto.getRandomValues(new Uint32Array(1))[0].toString(36);
  keep({own: [...kept.own, {key, recipe}].slice(-setup.most_tried)});
  return key;
}

function hash_of(recipe, view) {
  const pairs = recipe.library ? [['from', recipe.library], ...recipe.changes.map(one => [one.field, one.value])] : [['own', own_key(recipe)]];
  if (view !== 'design') pairs.push(['view', view]);
  return '#' + String(new URLSearchParams(pairs)).replaceAll('%2F', '/');
}

// The path of a file would help nobody else, and may contain the user's name.
const link_to = recipe =>
  (location.protocol === 'file:' ? 'nines.html' : location.origin + location.pathname) +
  (recipe.library ? hash_of(recipe, 'design') : '#' + new URLSearchParams({scenario: recipe.text}));

// `how` is 'pushState' for a step that Back undoes, or 'replaceState'.
function write_address(how) {
  const hash = kept.shown ? hash_of(kept.shown.recipe, kept.view) : `#view=${kept.view}`;
  if (hash !== location.hash) history[how](null, '', hash);
}

// Gives {view, recipe}. The recipe is missing if the address names no design, or one of another tab: then `is_foreign` is true.
function read_address(hash = location.hash) {
  const pairs = new URLSearchParams(hash.slice(1)),
    view = pairs.get('view');
  if (pairs.get('scenario')) return {view, recipe: {text: pairs.get('scenario'), changes: []}};
  if (pairs.get('from')) {
    const changes = [...pairs].filter(([name]) => !['from', 'view'].includes(name)).map(([field, value]) => ({field, value}));
    return {view, recipe: {library: pairs.get('from'), changes}};
  }
  const recipe = kept.own.find(one => one.key === pairs.get('own'))?.recipe;
  return {view, recipe, is_foreign: pairs.has('own') && !recipe};
}
