'use strict';
// Files that the reader saves. They are made in the browser: nothing is sent anywhere.

/** @type {(name: string, type: string, text: string) => void} */
function save_file(name, type, text) {
  const url = URL.createObjectURL(new Blob([text], {type}));
  el('a', {href: url, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/**
 * The light colours of the style sheet, whichever theme is shown. A saved chart goes onto slides and paper.
 * @returns {(name: string) => string}
 */
function light_paint() {
  const root = document.documentElement,
    shown = root.dataset.theme,
    names = [
      'paper',
      'ink',
      'soft',
      'line',
      'other',
      'works',
      'lost',
      ...[1, 2, 3, 4, 5, 6].map(i => `series-${i}`),
    ];
  root.dataset.theme = 'light';
  const style = getComputedStyle(root),
    colours = Object.fromEntries(names.map(name => [name, style.getPropertyValue('--' + name).trim()]));
  if (shown === undefined) delete root.dataset.theme;
  else root.dataset.theme = shown;
  return name => colours[name];
}

/** @param {SVGElement} picture */
function svg_file_text(picture) {
  // XML forbids control characters other than tabs and line breaks, even as references.
  return new XMLSerializer().serializeToString(picture).replace(/[^\t\n\r -\ufffd]/g, ' ') + '\n';
}
