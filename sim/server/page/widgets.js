'use strict';
// Parts that several views use.

// Replaces the children of an element. As in el(), lists are flattened and missing children are left out.
function refill(node, ...children) {
  node.replaceChildren();
  return fill(node, null, children);
}

// An element whose text keeps the nouns "broker" and "partition" for every product.
const verbatim = (tag, attributes, text) => Object.assign(el(tag, attributes), {textContent: text});

const action = (text, onclick, attributes) => el('button', {type: 'button', class: 'action', onclick, ...attributes}, text);
// A key such as zeebe.clusterSize keeps its case.
const sentence = text => (/^\w+\.\w/.test(text) ? text : capital(text)) + (/[.?!]$/.test(text) ? '' : '.');

// Lets the browser paint the figures before slower parts are drawn.
const after_paint = draw => requestAnimationFrame(() => setTimeout(draw));

const error_box = () => el('div', {class: 'errors', role: 'alert'});
const show_errors = (box, errors = []) => refill(box, errors.slice(0, 20).map(error => verbatim('p', null, sentence(error.what))));

const command_box = (label, text) => verbatim('pre', {tabindex: 0, role: 'region', 'aria-label': label}, text);

// Shows a whole page at its full height. `prepare` then gets its document.
// The frame has no address, because Chromium lets a page from the disk look only into such frames.
function framed_page(title, html, prepare) {
  const frame = Object.assign(el('iframe', {title}), {srcdoc: html});
  // Left alone, a link to a place would load the outer page into the frame.
  function follow_link(event) {
    const link = event.target.closest('a[href^="#"]');
    if (!link) return;
    event.preventDefault();
    frame.contentWindow.location.replace('about:srcdoc' + link.hash);
    frame.contentDocument.getElementById(link.hash.slice(1))?.scrollIntoView(); // Firefox does not scroll the outer page by itself.
  }
  function start() {
    const {contentDocument: page, contentWindow: view} = frame,
      root = page.documentElement,
      fit = () => (frame.style.height = Math.ceil(root.getBoundingClientRect().height) + 'px');
    if (theme) root.dataset.theme = theme;
    page.addEventListener('click', follow_link);
    prepare(page);
    new view.ResizeObserver(() => requestAnimationFrame(fit)).observe(root);
    fit();
  }
  frame.addEventListener('load', start, {once: true});
  return frame;
}

// The first page of a decision paper, below its buttons and `others`.
function paper_part(title, page, ...others) {
  const frame = framed_page('Decision paper', page, paper => paper.body.classList.add('first-sheet')),
    more = action('Show the details', toggle_details, {'aria-expanded': 'false'});
  function toggle_details() {
    const is_short = frame.contentDocument.body.classList.toggle('first-sheet');
    more.textContent = is_short ? 'Show the details' : 'Hide the details';
    more.setAttribute('aria-expanded', String(!is_short));
    if (!is_short) after_paint(() => after_paint(() => frame.contentDocument.querySelector('.sheet + .sheet')?.scrollIntoView()));
  }
  const buttons = [more, action('Print', () => frame.contentWindow.print()), action('Save the paper', () => save_file('decision.html', 'text/html', page))];
  return [el('div', {class: 'heading'}, el('div', null, el('h2', {tabindex: -1}, title)), buttons), ...others, frame];
}

// Saves the file that `request` makes of a scenario, or shows in `box` why it cannot.
async function save_made_file(name, type, request, text, box) {
  const {answer, errors} = await ask(request, {text}, `Writing ${name}`);
  show_errors(box, errors);
  if (answer) save_file(name, type, answer.text);
}
