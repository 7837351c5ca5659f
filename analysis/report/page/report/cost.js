'use strict';
// The bill of a month.
const category_word = name => found.words[name] ?? name;
const bill_categories = () => found.bill.categories.rows.filter(row => row.category !== 'total').sort((a, b) => b.amount - a.amount);

function cost_section() {
  if (!found.bill) return false;
  const items = [...found.bill.items.rows].sort((a, b) => b.amount - a.amount).filter(item => item.amount > 0);
  const total = found.bill.categories.rows.find(row => row.category === 'total').amount;
  if (items.length === 0) return false;
  const [first] = bill_categories(),
    shown = items.slice(0, 10),
    rest = items.slice(10).reduce((sum, item) => sum + item.amount, 0);
  const is_bound = found.run.metrics['cost.month'] && found.run.metrics['cost.month'].value === null;
  return section(
    'cost',
    'Cost',
    el(
      'h2',
      null,
      `Cost: ${is_bound ? 'at least ' : ''}${money(total, currency())} a month, ${percent(first.share)} of it for ${category_word(first.category)}`,
    ),
    found.not_billed.length > 0 && el('p', null, `Not on this bill: ${listed(found.not_billed)}.`),
    bars(
      [
        ...shown.map(item => ({name: capital(category_word(item.category)), note: item.what, to: item.amount, value: money(item.amount, currency())})),
        rest > 0 && {name: counted(items.length - shown.length, 'more item', 'more items'), to: rest, value: money(rest, currency()), tone: 'other'},
      ].filter(Boolean),
    ),
    behind(
      'Table: every item with its source',
      [
        {title: 'Item', key: 'what'},
        {title: 'Quantity', right: true, show: row => `${number(row.quantity, 4)} ${row.unit}`},
        {
          title: 'Price',
          right: true,
          show: row =>
            `${row.unit_price.toLocaleString('en-US', {maximumFractionDigits: 12})} ${row.unit_price_currency}${row.unit_price_months > 1 ? ` for ${row.unit_price_months} months` : ''}`,
        },
        {
          title: `${currency()} a month`,
          right: true,
          show: row => row.amount.toLocaleString('en-US', {minimumFractionDigits: 2, maximumFractionDigits: 2}),
        },
        {title: 'Date', key: 'date'},
        {title: 'Source', key: 'source_title'},
      ],
      items,
    ),
  );
}
