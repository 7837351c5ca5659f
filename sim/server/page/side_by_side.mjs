// Offers the film of two designs under the same fault: below the board of "Compare", and next to the faults of "Break it".

/** @typedef {(one: Tried) => string} TitleOf */

// The pinned design, the candidates, and the design that is chosen already.
const rivals = () => kept.tried.filter(one => one.id !== kept.shown?.id && (one.name || one.id === kept.pinned || one.id === kept.fault?.rival));

/** @param {string | undefined} rival An id. */
const fault_with = rival => ({on: 'leader/zone', seconds: 0, ...kept.fault, rival});

/**
 * @param {Tried} one
 * @param {Tried} other
 */
async function play_pair(one, other) {
  const [rival, shown] = one.id === kept.shown?.id ? [other, one] : [one, other];
  if (shown.id !== kept.shown?.id && !(await open_design(shown.recipe, 'tried'))) return;
  keep({fault: {...fault_with(rival.id), on: 'leader/zone'}}); // Every design has that place.
  open_view('break', 'with focus');
}

/**
 * A button for each pair. Many designs would have too many pairs, so they are only paired with the shown one.
 * @param {Tried[]} designs
 * @param {TitleOf} title_of
 */
function film_offer(designs, title_of) {
  const pairs = designs
    .flatMap((one, i) => designs.slice(i + 1).map(other => [one, other]))
    .filter(pair => designs.length <= 3 || pair.some(one => one.id === kept.shown?.id));
  const buttons = pairs.map(([one, other]) =>
    verbatim('button', {type: 'button', class: 'action', onclick: () => play_pair(one, other)}, `Simulate ${title_of(one)} and ${title_of(other)}`),
  );
  return pairs.length > 0 && el('div', {class: 'buttons film-offer'}, el('span', null, 'Watch the same failure side by side:'), buttons);
}

/**
 * @param {TitleOf} title_of
 * @param {() => void} changed It is called when the user has chosen another design.
 */
function rival_part(title_of, changed) {
  const chips = el('div', {class: 'chips'}),
    node = el('fieldset', {class: 'rivals'}, el('legend', null, 'Side by side with'), chips),
    chosen = () => rivals().find(one => one.id === kept.fault?.rival);
  /** @param {Tried | undefined} one */
  function chip(one) {
    const words = one ? title_of(one) + (one.id === kept.pinned ? ', pinned' : '') : 'Nothing';
    function choose() {
      keep({fault: fault_with(one?.id)});
      update();
      chips.querySelector('[aria-pressed=true]').focus();
      changed();
    }
    return verbatim('button', {type: 'button', 'aria-pressed': String(one === chosen()), onclick: choose}, words);
  }
  function update() {
    node.hidden = rivals().length === 0;
    refill(chips, [undefined, ...rivals()].map(chip));
  }
  // What the request for a film needs in addition.
  function request() {
    const [other, shown] = [chosen(), kept.tried.find(one => one.id === kept.shown?.id)];
    return other && shown ? {name: title_of(shown), other: {name: title_of(other), text: other.text}} : {};
  }
  return {node, update, request};
}

export {film_offer, rival_part};
