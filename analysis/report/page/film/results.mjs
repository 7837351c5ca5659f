// The answer above the stage: the title, and each design's verdict and figures.
import {is_pair, reels, unbroken} from './log.mjs';

/** @type {Record<string, string>} The marks of the board. */
const outcome_marks = {recovers: '✓', slowly: '▲', stays_down: '✗', unknown: '?'};

/** @type {(tag: string, attributes: object | null, text: string) => HTMLElement} A name keeps its nouns. */
const as_named = (tag, attributes, text) => Object.assign(el(tag, attributes), {textContent: text});

/** @param {Reel} reel */
function fault_title({log, say}) {
  const {at, until} = log.faults,
    are_together = at.length <= 2 && new Set([...at, ...until]).size === 2,
    lasts = are_together && log.answer.label.length > 0 && log.faults.lasts[0]; // The title of a replay is not about a fault.
  return unbroken(say(log.title) + (lasts ? `${at.length > 1 ? ',' : ''} for ${lasts}` : ''));
}
const has_one_title = new Set(reels.map(fault_title)).size === 1;

function titles() {
  const [{log, say}] = reels,
    names = reels.map(one => one.log.scenario).join(' and '),
    title = has_one_title ? fault_title(reels[0]) : 'The same fault hits two designs';
  const subtitle = is_pair ? 'Two designs side by side, simulated by nines' : `${log.scenario}: ${say(log.subtitle)}`;
  return {title, subtitle, window: `${names}: ${title}`};
}

/**
 * Side by side, a bar compares the figure with that of the other design.
 * @param {Reel} reel
 * @param {'failed' | 'stopped' | 'recovery'} name
 */
function result_figure({log, say}, name) {
  const {value, text, label, note} = log.result[name],
    values = reels.map(one => one.log.result[name].value),
    share = (value ?? 0) / Math.max(1e-9, ...values.map(Number)),
    bar = is_pair && el('span', {class: 'bar'}, !values.includes(null) && share > 0 && el('i', {style: `width:${100 * share}%`}));
  const words = [el('b', null, unbroken(text)), ' ', el('span', {class: 'label'}, label), ' '];
  return el('li', {class: name}, words, bar, el('small', null, unbroken(say(note))));
}

/** @param {Reel} reel */
function result_card(reel) {
  const {log, say} = reel,
    {outcome, verdict, alarms} = log.result,
    about = el('p', null, unbroken(say(log.subtitle))),
    own_fault = !has_one_title && el('p', {class: 'fault'}, fault_title(reel));
  return el(
    'section',
    {class: `result ${outcome}`, 'aria-label': `Result${is_pair ? ` of design ${reels.indexOf(reel) + 1}` : ''}`},
    is_pair && el('div', {class: 'design'}, as_named('h2', null, log.scenario), about, own_fault),
    el('p', {class: 'verdict'}, el('span', {'aria-hidden': 'true'}, outcome_marks[outcome]), unbroken(verdict)),
    el('ul', {class: 'figures'}, result_figure(reel, 'failed'), result_figure(reel, 'stopped'), result_figure(reel, 'recovery')),
    el('div', {class: 'alarms'}, alarms.map(alarm => el('p', null, say(alarm)))),
  );
}

/** @returns {string[]} The sentences on how to read the figures. */
function notes() {
  const general = data.notes ?? ['This is a single simulation run. The times vary from one failure to the next.'],
    outlasts_outage = reels.some(({log: {result}}) => result.stopped.value && (result.recovery.value ?? 0) > result.stopped.value + 1),
    recovery = 'Recovery takes longer than the outage, because it also waits for the last client timeouts and for normal latency.';
  return outlasts_outage ? [recovery, ...general] : general;
}

/**
 * The lines that the terminal prints.
 * @param {Reel} reel
 */
function answer_lines({log, say}) {
  const lines = log.answer.label.flatMap((label, i) => [el('dt', null, label), el('dd', null, unbroken(say(log.answer.words[i])))]);
  return el('div', null, is_pair && as_named('h2', null, log.scenario), el('dl', null, lines));
}

export {answer_lines, as_named, notes, result_card, titles};
