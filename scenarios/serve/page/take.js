'use strict';
// The view "Take it away": the files of the design, its link, its command, and its text.

// The words and the button with which a link is copied.
function link_offer() {
  const words = el('span', {role: 'status'}),
    button = action('Copy the link', copy);
  async function copy() {
    try {
      await navigator.clipboard.writeText(link_to(kept.shown.recipe));
      words.textContent = 'The link is copied.';
    } catch {
      words.textContent = 'The browser does not allow that. Copy the address of this tab instead.';
    }
  }
  when('shown', () => {
    button.disabled = !kept.shown.recipe.library;
    words.textContent = button.disabled ? 'Only for designs that start from the library. Your own texts never go into a link.' : link_words;
  });
  return [words, button];
}

function take_view() {
  const [title, command, files, errors] = [el('h1'), el('div'), el('p', {class: 'hint'}), error_box()];
  // `request` makes the file from the scenario. Without one, the file is the scenario itself.
  const saver = (name, type, request) => async () => {
    if (!(await settle())) return;
    const {text} = kept.shown,
      {answer, errors: all} = request ? await ask(request, {text}, `Writing ${name}`) : {answer: {text}};
    show_errors(errors, all);
    if (answer) save_file(name, type, answer.text);
  };
  const offer = (heading, words, button) => el('li', null, el('h2', null, heading), el('p', null, words), button),
    helm_words = el('span'),
    helm = action('Save Helm values', saver('nines-values.yaml', 'text/yaml', 'helm'));
  const offers = el(
    'ul',
    {class: 'offers'},
    offer('Scenario', 'The design as a file for nines, to keep in git and to check in CI.', action('Save the scenario', saver(setup.file, 'text/yaml'), {class: 'action main'})),
    offer('Helm values', helm_words, helm),
    offer('Page', 'The answer with its causes and its bill, as one file that opens offline.', action('Save the page', saver('report.html', 'text/html', 'page'))),
    offer('Link', ...link_offer()),
  );

  const apply = () => open_design({text: editor.text()}, 'editor'),
    state = el('span', {class: 'hint'}),
    editor = text_editor('editor', 'The text of the scenario', apply, has_draft => {
      state.textContent = has_draft ? 'Your edits are not applied yet, and the files above lack them.' : '';
    }),
    figures = el('p', {class: 'figures', 'aria-live': 'polite'});
  when('shown', () => {
    const {shown} = kept;
    title.textContent = shown.title;
    helm.disabled = shown.without_helm !== '';
    helm_words.textContent = helm.disabled ? "Only for designs that Camunda's Helm chart can install." : "For Camunda's Helm chart. Follow the first lines of the file.";
    helm.title = shown.without_helm;
    refill(command, command_box('Command for these figures', shown.command));
    files.textContent = shown.files.length > 0 ? `Save the scenario next to your own, because it names ${listed(shown.files)}.` : '';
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
    offers,
    errors,
    el('h2', null, 'The command that gives the same figures'),
    files,
    command,
    el('h2', null, 'The text of the scenario'),
    el('p', {class: 'hint'}, "It can say more than the fields do. A changed field writes it anew, without its comments."),
    editor.node,
    el('div', {class: 'buttons'}, action('Apply', apply, {class: 'action main', title: 'Ctrl+Enter'}), action('Discard edits', editor.discard), state),
    verbatim('p', {class: 'hint'}, `Calculated by nines ${setup.version}.`),
  );
  return {node, enter: settle};
}
