// Opens what the user pastes, chooses or drops: saved work, requirements, a link, a scenario, or a cluster's files.
import {is_saved_work, open_work} from './document.mjs';
import {change_requirements} from './requirements.mjs';

const most_bytes = 8 << 20;

/**
 * The event `answered` tells of errors.
 * @param {string} text
 * @param {string} origin
 * @returns {Promise<boolean>} Whether it is open now.
 */
async function open_text(text, origin) {
  await settle();
  if (is_saved_work(text)) {
    const what = await undisturbed(() => open_work(text), '#views');
    announce('answered', {origin, errors: what && [{what}]});
    return !what;
  }
  /** @type {Answered<{values: Values | null}>} */
  const {answer, errors, cancelled} = await ask('requirements', {text}, 'Reading');
  if (!answer || answer.values) announce('answered', {origin, errors, cancelled});
  if (!answer) return false;
  if (answer.values) {
    change_requirements(answer.values);
    open_view('advise');
    announce('asked for advice');
    return true;
  }
  const [, link] = text.match(/^\s*\S*?(#(?:from|scenario)=\S+)\s*$/) ?? [];
  return open_design((link && read_address(link).recipe) || {text}, origin);
}

/**
 * Windows PowerShell writes UTF-16.
 * @param {File} file
 */
async function text_of(file) {
  const bytes = new Uint8Array(await file.arrayBuffer()),
    encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
  return {name: file.name, text: new TextDecoder(encoding).decode(bytes)};
}

/**
 * Several files describe one cluster.
 * @param {File[]} chosen
 */
async function open_files(chosen) {
  /** @type {(errors?: Problem[]) => unknown} */
  const refuse = errors => announce('answered', {origin: 'file', errors});
  if (chosen.length === 0) return;
  if (chosen.some(file => file.size > most_bytes)) return refuse([{what: 'it is too large for a scenario or for saved work'}]);
  const files = await Promise.all(chosen.map(text_of)).catch(() => []);
  if (files.length === 0) return refuse([{what: 'it cannot be read. If it is a folder, choose the files inside it'}]);
  if (files.length === 1) return open_text(files[0].text, 'file');
  await settle();
  /** @type {Answered<{text: string, imported: Imported}>} */
  const {answer, errors} = await ask('files', {files}, 'Reading the files');
  if (!answer) return refuse(errors?.map(one => ({...one, what: `${one.what} (${one.source})`})));
  answer.imported.notes.unshift(`Later files override earlier ones. They were read in this order: ${files.map(one => one.name).join(', ')}`);
  return open_design(answer, 'file');
}

function paste_dialog() {
  async function apply() {
    if (!(await open_text(editor.text(), 'paste'))) return;
    editor.discard();
    dialog.close();
  }
  const editor = text_editor('paste', 'The text of your files', apply),
    kinds = "Helm values, Kubernetes or Strimzi resources, a Compose file or Kafka's properties. nines keeps only the values that affect the result.";
  const dialog = el(
    'dialog',
    {'aria-labelledby': 'paste-title'},
    el('h2', {id: 'paste-title'}, "Paste your cluster's files"),
    el('p', {class: 'hint'}, kinds, ' You can also paste a nines scenario, requirements or a link.'),
    editor.node,
    el('div', {class: 'buttons'}, action('Open', apply, {class: 'action main'}), action('Close', () => dialog.close())),
  );
  editor.base('');
  return dialog;
}

// Gives the elements for the page, and the two ways in.
function openers() {
  const dialog = paste_dialog(),
    chooser = el('input', {type: 'file', multiple: true, hidden: true}),
    refusal = Object.assign(error_box(), {id: 'refusal'});
  chooser.addEventListener('change', () => {
    open_files([...chooser.files]);
    chooser.value = ''; // So that the same file can be chosen again.
  });
  addEventListener('dragover', event => event.dataTransfer?.types.includes('Files') && event.preventDefault());
  addEventListener('drop', event => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    dialog.close();
    open_files([...event.dataTransfer.files]);
  });
  when('answered', (/** @type {Ended} */ {origin, errors}) => {
    const reasons = (origin === 'file' && errors) || [];
    const said = reasons.map(({what, line}) => ({what: line ? `Line ${line}: ${what}` : what}));
    show_errors(refusal, said.length > 0 ? [{what: 'The file was not opened, and your work is unchanged'}, ...said] : []);
    if (said.length > 0) scrollTo(0, 0);
  });
  when('accepted', (/** @type {Accepted} */ {origin}) => ['paste', 'file'].includes(origin) && select_view('design'));
  return {nodes: [refusal, dialog, chooser], paste: () => dialog.showModal(), choose: () => chooser.click()};
}

export {openers};
