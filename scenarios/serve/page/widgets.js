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
const sentence = text => capital(text) + (/[.?!]$/.test(text) ? '' : '.');

// Lets the browser paint the figures before slower parts are drawn.
const after_paint = draw => requestAnimationFrame(() => setTimeout(draw));

const error_box = () => el('div', {class: 'errors', role: 'alert'});
const show_errors = (box, errors = []) => refill(box, errors.slice(0, 20).map(error => verbatim('p', null, sentence(error.what))));

const command_box = (label, text) => verbatim('pre', {tabindex: 0, role: 'region', 'aria-label': label}, text);

// Shows a page of the server at its full height. `prepare` gets its document. `hash` is appended to its address.
function framed_page(title, html, prepare, hash = '') {
  const url = URL.createObjectURL(new Blob([html], {type: 'text/html'})),
    frame = el('iframe', {title, src: url + hash});
  frame.addEventListener('load', () => {
    URL.revokeObjectURL(url);
    const root = frame.contentDocument.documentElement;
    if (theme) root.dataset.theme = theme;
    prepare?.(frame.contentDocument);
    const fit = () => (frame.style.height = Math.ceil(root.getBoundingClientRect().height) + 'px');
    new frame.contentWindow.ResizeObserver(() => requestAnimationFrame(fit)).observe(root);
    fit();
  });
  return frame;
}
