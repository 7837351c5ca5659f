'use strict';
// The view "Take it away": the files of the design, its link, its command, and its text.

// The words and the button with which a link is copied.
function link_offer() {
  const words = el('span', {role: 'status'}),
    button = action('Copy the link', copy);
  async function copy() {
    if (!(await settle())) return;
    const {recipe, text} = kept.shown,
      {answer} = recipe.library ? {answer: recipe} : await ask('bare', {text}, 'Writing the link');
    if (!answer) return;
    const field = el('input', {class: 'naming', readonly: true, 'aria-label': 'The link', value: link_to(answer), onfocus: () => field.select()});
    refill(words, 'Copy it from here: ', field);
    navigator.clipboard?.writeText(field.value).then(() => (words.firstChild.data = 'The link is copied. '), () => field.focus());
  }
  when('shown', () => {
    words.textContent = link_words + (kept.shown.recipe.library ? '' : ' It contains the scenario below without its comments, and nothing else of your files.');
  });
  return [words, button];
}

// `edits` is the part of edits.mjs.
function take_view(edits) {
  const [title, command, files, errors] = [el('h1'), el('div'), el('p', {class: 'hint'}), error_box()];
  // `request` makes the file from the scenario. Without one, the file is the scenario itself.
  const saver = (name, type, request) => async () => {
    if (!(await settle())) return;
    if (request) await save_made_file(name, type, request, kept.shown.text, errors);
    else save_file(name, type, kept.shown.text);
  };
  const offer = (heading, words, button) => el('li', null, el('h2', null, heading), el('p', null, words), button),
    helm_words = el('span'),
    helm = action('Save Helm values', saver('nines-values.yaml', 'text/yaml', 'helm'));
  const offers = el(
    'ul',
    {class: 'offers'},
    offer('Scenario', 'The design as a file for nines, to keep in git and to check in CI.', action('Save the scenario', saver(setup.file, 'text/yaml'), {class: 'action main'})),
    offer('Helm values', helm_words, helm),
    offer('Page', 'The results, the causes of downtime and the bill, in one file that opens offline.', action('Save the page', saver('report.html', 'text/html', 'page'))),
    offer('Decision paper', 'This design and your other candidates, summarised for decision makers.', action('Go to the paper', () => open_view('compare', 'with focus'))),
    offer('Link', ...link_offer()),
  );

  const apply = () => open_design({text: editor.text()}, 'editor'),
    state = el('span', {class: 'hint'}),
    editor = text_editor('editor', 'The text of the scenario', apply, has_draft => {
      state.textContent = has_draft ? 'Your edits are not applied yet, so the files above do not include them.' : '';
    }),
    figures = el('p', {class: 'figures', 'aria-live': 'polite'});
  when('shown', () => {
    const {shown} = kept;
    title.textContent = shown.title;
    helm.disabled = shown.without_helm !== '';
    helm_words.textContent = helm.disabled ? "Only for designs that Camunda's Helm chart can install." : "For Camunda's Helm chart. Follow the first lines of the file.";
    helm.title = shown.without_helm;
    refill(command, command_box('Command for these figures', shown.command));
    files.textContent = shown.files.length > 0 ? `Save the scenario next to your original file, because it refers to ${listed(shown.files)}.` : '';
    refill(figures, shown.tiles.map(({label, figure}) => el('span', null, `${label} `, el('b', null, tight(figure)))));
    show_errors(errors);
    editor.base(shown.text);
  });
  const node = el(
    'div',
    {class: 'take'},
    title,
    design_verdict(),
    figures,
    edits.node,
    offers,
    errors,
    el('h2', null, 'Reproduce these figures on the command line'),
    files,
    command,
    el('h2', null, 'The text of the scenario'),
    el('p', {class: 'hint'}, "Changing a field rewrites this text and drops its comments. To look up a key, use 'More settings' under 'Design'."),
    editor.node,
    el('div', {class: 'buttons'}, action('Apply', apply, {class: 'action main', title: 'Ctrl+Enter'}), action('Discard edits', editor.discard), state),
    verbatim('p', {class: 'hint'}, `Calculated by nines ${setup.version}.`),
  );
  return {node, enter: edits.update};
}
