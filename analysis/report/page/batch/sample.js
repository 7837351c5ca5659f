// Invented data, for work on the page.
document.getElementById('data').textContent = JSON.stringify({
  title: '2 scenarios: 1 met, 1 with an error',
  command: 'nines run clusters',
  version: '0.3.0',
  notes: ['Skipped: 1 file of other kinds.'],
  table_notes: [],
  board: {
    columns: [{title: 'Cost', unit: 'USD/mo', target: null}, {title: 'Downtime', unit: 'min/year', target: 263}],
    failures: ['node', 'zone', 'region'], left_out: 0, effects: [], notes: [],
    rows: [{
      name: 'clusters/a.yaml', label: 'clusters/a.yaml', standing: '', remark: '✓ met', step: null,
      cells: [{text: '794', value: 794, systemic: null}, {text: '88', value: 88, systemic: 21}],
      marks: {node: {mark: 'good', text: '✓ 5 s'}, zone: {mark: 'limited', text: '▲ 65 s'}, region: {mark: 'down', text: '✗ 6.9 h'}},
    }],
  },
  columns: [{title: 'Verdict', is_loss: false}, {title: 'Zone fails', is_loss: true}],
  scenarios: [
    {path: 'clusters/a.yaml', command: 'nines run clusters/a.yaml', scores: [
      {text: '✓ met', words: '✓ met', is_known: true, is_bad: false, value: null},
      {text: '34 % for 65 s', words: '34 % fail for 65 s (keep-alive); no data lost', is_known: true, is_bad: false, value: 22}]},
    {path: 'clusters/b.yaml', command: '', scores: []},
  ],
  findings: [{path: 'clusters/b.yaml', label: 'Error', words: "clusters/b.yaml:7:3: there is no key 'broker'"}],
  skipped: ['clusters/README.md'],
});
