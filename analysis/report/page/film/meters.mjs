// The quorum meter of a group: a pip for each replica, a line after the last one that is needed, and "3 of 5 up, 3 needed".
import {set_text} from './pen.mjs';

/**
 * @param {string} tag
 * @param {string} counted "up" or "in sync"
 */
function make_meter(tag, counted) {
  const [name, pips, words] = [el('b'), el('span', {class: 'pips', 'aria-hidden': 'true'}), el('span', {class: 'counts'})],
    node = el(tag, {class: 'meter'}, name, ' ', pips, words);
  let shown = '';
  /**
   * @param {string} title
   * @param {Quorum} quorum
   */
  function update(title, {up, of, needed, is_lost}) {
    set_text(name, title);
    if (shown === [up, of, needed, is_lost].join()) return;
    shown = [up, of, needed, is_lost].join();
    node.dataset.state = is_lost ? 'lost' : up === needed && up < of ? 'last' : 'safe';
    const pip = (/** @type {unknown} */ _, /** @type {number} */ i) => el('i', {class: `${i < up ? 'up' : ''} ${i + 1 === needed ? 'needed' : ''}`});
    pips.replaceChildren(...Array.from({length: of}, pip));
    // Enough replicas may run and still be of no use, such as with disks that hang or are empty.
    const rest = is_lost && up >= needed ? 'no quorum' : `${needed} needed`;
    words.replaceChildren(el('span', null, `${up} of ${of} ${counted},`), ' ', el('span', null, rest));
  }
  return {node, update};
}

export {make_meter};
