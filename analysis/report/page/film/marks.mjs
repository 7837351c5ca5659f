// The names of instants above the time line.
import {is_pair, reels} from './log.mjs';
import {by_id} from './pen.mjs';
import {go} from './player.mjs';
import {in_view, view, view_length} from './zoom.mjs';

const ROW_HEIGHT = 24,
  MOST_ROWS = 5;

// Two designs share only their faults.
function named_instants() {
  const [{log, say}] = reels,
    {events, faults} = log;
  if (!is_pair) return events.at.map((time, i) => ({time, words: say(events.mark[i])})).filter(one => one.words);
  const is_shared = (/** @type {number} */ i) => reels[1].log.faults.label[i] === faults.label[i],
    are_apart = new Set(faults.at).size === faults.at.length,
    starts = faults.at.map((time, i) => ({time, words: is_shared(i) && are_apart ? say(faults.label[i]) : 'fault begins'})),
    ends = faults.until.filter((_, i) => faults.lasts[i]).map(time => ({time, words: 'fault ends'}));
  return [...new Map([...ends, ...starts].map(one => [one.time, one])).values()].sort((a, b) => a.time - b.time);
}
const instants = named_instants();

// Where names would overlap, the earlier one goes a row higher, so that its line to the axis crosses no other name. A name without room
// is left to the list of events.
function place_marks() {
  const box = by_id('marks'),
    width = box.clientWidth,
    marks = instants
      .filter(({time}) => in_view(time))
      .map(({time, words}) => {
        const button = Object.assign(el('button', {type: 'button', onclick: () => go(time)}), {textContent: words});
        return {button, x: (width * (time - view.from)) / view_length(), from: 0, wide: 0, is_before: false, row: 0};
      });
  box.replaceChildren(...marks.map(mark => mark.button));
  let limit = width;
  for (const mark of marks.toReversed()) {
    mark.wide = mark.button.offsetWidth;
    // Near the end, a name is left of its line. So is a name that would cover such a line.
    mark.is_before = mark.x + mark.wide > (mark.x >= mark.wide ? limit : width);
    if (mark.is_before) limit = mark.x;
    mark.from = mark.is_before ? mark.x - mark.wide + 2 : mark.x;
  }
  marks.sort((a, b) => Number(a.is_before) - Number(b.is_before) || (a.is_before ? a.x - b.x : b.x - a.x));
  /** @type {typeof marks} */
  const placed = [];
  /** @param {(typeof marks)[0]} mark */
  const is_free = ({row, from, wide}) =>
    placed.every(other => other.row !== row || from >= other.from + other.wide + 4 || from + wide + 4 <= other.from) &&
    placed.every(other => other.row <= row || other.x < from - 2 || other.x > from + wide + 2);
  /** @param {(typeof marks)[0]} mark */
  const is_covered = ({row, x}) => placed.some(other => other.row === row && x > other.from + 3 && x < other.from + other.wide - 3);
  for (const mark of marks) {
    while (mark.row < MOST_ROWS && !is_free(mark) && !is_covered(mark)) ++mark.row;
    if (mark.row === MOST_ROWS || !is_free(mark) || mark.from < 0) {
      mark.button.remove();
      continue;
    }
    placed.push(mark);
    mark.button.classList.toggle('before', mark.is_before);
    mark.button.style.left = mark.from + 'px';
    mark.button.style.setProperty('--drop', mark.row * ROW_HEIGHT + 'px');
  }
  // The box never shrinks, so that the time line stays under the pointer while the view changes.
  box.style.height = Math.max(box.offsetHeight, ...placed.map(mark => ROW_HEIGHT * (mark.row + 1))) + 'px';
}

export {instants, place_marks};
