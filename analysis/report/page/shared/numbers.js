'use strict';
// Numbers as people say them.
const minutes_a_year = 525960;
const is_number = value => typeof value === 'number' && Number.isFinite(value);

function number(value, digits = 3) {
  if (!is_number(value)) return '–';
  if (value === 0) return '0';
  const decimals = Math.min(12, Math.max(0, digits - 1 - Math.floor(Math.log10(Math.abs(value)) + 1e-9)));
  return value.toLocaleString('en-US', {minimumFractionDigits: decimals, maximumFractionDigits: decimals});
}
const whole = value => (is_number(value) ? Math.round(value).toLocaleString('en-US') : '–');
// Two digits, or all before the point: "0.93", "7.5", "56", "1,240".
const rounded = value =>
  !is_number(value) ? '–' : Math.abs(value) >= 99.5 ? whole(value) : value.toLocaleString('en-US', {maximumSignificantDigits: 2});
const rate = value => (is_number(value) ? (value < 100 ? value.toLocaleString('en-US', {maximumSignificantDigits: 3}) : whole(value)) : '–'); // Of commands a second.
const percent = (share, decimals = 0) => (is_number(share) ? (share * 100).toFixed(decimals) + '\u00a0%' : '–');
const level = share => (is_number(share) ? String(+(share * 100).toFixed(6)) + '\u00a0%' : '–'); // 99.95 %
const money = (amount, currency) => whole(amount) + '\u00a0' + currency;
const more_money = (amount, currency) => (amount < 0 ? '−\u00a0' : '+\u00a0') + money(Math.abs(amount), currency);

// With two digits of what is missing: "99.989 %".
const availability = share => (share >= 1 ? '100\u00a0%' : percent(share, Math.min(10, Math.max(1, -1 - Math.floor(Math.log10(1 - share) + 1e-9)))));

const time_unit = seconds =>
  seconds < 1 ? [1e-3, 'ms'] : seconds < 120 ? [1, 's'] : seconds < 14400 ? [60, 'min'] : seconds < 259200 ? [3600, 'h'] : [86400, 'days'];
function duration(seconds) {
  if (!is_number(seconds)) return '–';
  const [size, unit] = seconds === 0 ? [1, 's'] : time_unit(seconds);
  return rounded(seconds / size) + '\u00a0' + unit;
}

// "once in 7 years", "3 times a year"
function how_often(per_year) {
  if (!(per_year > 0)) return 'never';
  if (per_year <= 1e-9) return 'almost never';
  if (per_year >= 1.5) return Math.round(per_year) === 2 ? 'twice a year' : `${whole(per_year)} times a year`;
  if (per_year >= 0.95) return 'once a year';
  const years = +(1 / per_year).toPrecision(2);
  return years < 1e6 ? `once in ${rounded(years)} years` : `once in ${rounded(years / 1e6)} million years`;
}

// Keeps a number and its unit on one line.
const tight = text => text.replace(/(\d) (%|ms|s|min|h|days|years|[A-Z]{3})(?![\w])/g, '$1\u00a0$2');

const counted = (many, one, more) => `${whole(many)} ${many === 1 ? one : more}`;
const listed = words => (words.length < 2 ? words.join('') : words.slice(0, -1).join(', ') + ' and ' + words.at(-1));
const shortened = (text, most) => (text.length <= most ? text : text.slice(0, most - 1).replace(/\s+\S{0,20}$/, '') + '…');
const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

// Round numbers from 0 to at least `most`, for an axis.
function ticks(most, count = 5) {
  if (!(most > 0)) return [0, 1];
  const raw = most / count,
    size = 10 ** Math.floor(Math.log10(raw));
  const step = [1, 2, 2.5, 5, 10].map(factor => factor * size).find(one => one >= raw * 0.999);
  return Array.from({length: Math.ceil(most / step - 1e-9) + 1}, (_, i) => +(i * step).toPrecision(12));
}
