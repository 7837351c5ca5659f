// The lines around the tiles: the verdict, which expands, and what has changed since the pinned design.
import {share_load} from './compare.mjs';
import {short_name} from './survey.mjs';
import {tone_mark} from './tiles.mjs';

/** @param {Design['overview']['verdict']['checks'][number]} check */
const check_item = ({tone, words, shortfall}) =>
  el(
    'li',
    null,
    tone_mark(tone),
    el('span', null, expected(capital(words)) + (shortfall && tight(`, missed by ${shortfall}`))),
  );

function show_deciding() {
  /** @type {HTMLElement | null} */
  const field = document.querySelector('.deciding :is(input, select)');
  field?.focus();
}

function verdict_part() {
  const [line, checks] = [el('summary'), el('ul', {class: 'checks'})],
    to_settings = action('Go to the settings that decide this', show_deciding, {class: 'link'}),
    node = el('details', {class: 'judgement'}, line, el('div', null, design_verdict(), checks, to_settings));
  when('shown', (/** @type {Design} */ {overview: {verdict, board}, controls}) => {
    const warnings = node.querySelectorAll('.alarms li').length,
      tone = {met: 'met', undecided: 'undecided', not_judged: ''}[board.rows[0].verdict] ?? 'missed',
      remark = tone === '' ? 'Choose an availability target to get a verdict.' : verdict.remark;
    refill(
      line,
      el('b', {class: `count ${tone}`}, verdict.count),
      remark !== '' && [' ', el('span', null, expected(remark))],
      warnings > 0 && [' ', el('b', {class: 'count poor'}, `▲ ${counted(warnings, 'warning', 'warnings')}`)],
    );
    to_settings.hidden = controls.deciding.length === 0;
    refill(checks, verdict.checks.map(check_item));
  });
  return node;
}

function pinning_part() {
  const [words, errors] = [el('span', {'aria-live': 'polite'}), error_box()],
    pin = action('Pin this design', () => kept.shown && pin_design(kept.shown.id), {
      title: 'Compare later changes with this design',
    }),
    share = action('Use this load for all', async () => show_errors(errors, await share_load()));
  share.title = 'Applies this load and these requirements to the pinned design and all named designs';
  when('shown', () => show_errors(errors));
  when('compared', () => {
    const at = kept.tried.findIndex(one => one.id === kept.pinned),
      pinned = kept.tried[at],
      since = comparison?.overview.since_pinned,
      is_pinned = pinned.id === kept.shown?.id;
    const name = `${pinned.letter} (${shortened(short_name(pinned), 40)})`,
      [lead, rest] = is_pinned
        ? [
            'Pinned for comparison.',
            'Change a field, or click another design in the chart, to see the difference.',
          ]
        : since
          ? [`Compared with ${name}:`, since.trade]
          : [`Not compared with ${name},`, `which has ${comparison?.apart[at]}.`];
    refill(words, verbatim('b', null, lead), ' ', verbatim('span', null, tight(rest)));
    share.hidden = comparison?.apart[at] !== 'another load';
    pin.setAttribute('aria-disabled', String(is_pinned));
  });
  return el('div', null, el('p', {class: 'pinning'}, words, share, pin), errors);
}

export {pinning_part, verdict_part};
