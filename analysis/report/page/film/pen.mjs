// The shapes and texts that the canvases draw.

/** @type {(id: string) => HTMLElement} */
const by_id = id => /** @type {HTMLElement} */ (document.getElementById(id));

const look = {colours: /** @type {Record<string, string>} */ ({}), size: 14, font: ''};

// Takes the colours and the small type from the style sheet.
function read_look() {
  const style = getComputedStyle(document.documentElement),
    names = ['paper', 'ink', 'soft', 'other', 'line', 'fill', 'works', 'lost', 'works-soft', 'lost-soft', 'on-works', 'lost-tint'];
  for (const name of names) look.colours[name.replace('-', '_')] = style.getPropertyValue('--' + name).trim();
  look.font = getComputedStyle(document.body).fontFamily;
  look.size = parseFloat(getComputedStyle(by_id('legend')).fontSize);
}

/** @type {(pen: Pen, way: Point[], colour: string, width?: number, dash?: number[]) => void} */
function line(pen, way, colour, width = 2, dash = []) {
  pen.strokeStyle = colour;
  pen.lineWidth = width;
  pen.lineJoin = 'round';
  pen.setLineDash(dash);
  pen.beginPath();
  way.forEach(([x, y], i) => (i ? pen.lineTo(x, y) : pen.moveTo(x, y)));
  pen.stroke();
  pen.setLineDash([]);
}

/** @type {(pen: Pen, centre: Point, radius: number, fill: string, edge?: string, width?: number, dash?: number[]) => void} */
function circle(pen, [x, y], radius, fill, edge, width = 2, dash = []) {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
  pen.fillStyle = fill;
  pen.fill();
  if (!edge) return;
  pen.strokeStyle = edge;
  pen.lineWidth = width;
  pen.setLineDash(dash);
  pen.stroke();
  pen.setLineDash([]);
}

/** @type {(pen: Pen, centre: Point, arm: number, colour: string) => void} */
function cross(pen, [x, y], arm, colour) {
  line(pen, [[x - arm, y - arm], [x + arm, y + arm]], colour);
  line(pen, [[x - arm, y + arm], [x + arm, y - arm]], colour);
}

/** @type {(pen: Pen, corner: Point, width: number, height: number, radius: number, fill: string, edge?: string) => void} */
function box(pen, [x, y], width, height, radius, fill, edge) {
  pen.beginPath();
  pen.roundRect(x, y, Math.max(0, width), height, radius);
  pen.fillStyle = fill;
  pen.fill();
  if (!edge) return;
  pen.strokeStyle = edge;
  pen.lineWidth = 1.5;
  pen.stroke();
}

/**
 * Writes the first of the texts that fits into `room`, and returns its width. With `cut`, the last one is shortened until it fits.
 * @param {Pen} pen
 * @param {string[]} choices
 * @param {Point} place
 * @param {string} colour
 * @param {{bold?: boolean, align?: CanvasTextAlign, size?: number, room?: number, cut?: boolean}} [options]
 */
function text(pen, choices, [x, y], colour, {bold, align = 'left', size = 1, room = Infinity, cut} = {}) {
  pen.font = `${bold ? 600 : 400} ${look.size * size}px ${look.font}`;
  pen.fillStyle = colour;
  pen.textAlign = align;
  const has_room = (/** @type {string} */ one) => pen.measureText(one).width <= room,
    last = choices[choices.length - 1];
  let fits = choices.find(has_room);
  for (let length = Math.min(40, last.length - 1); cut && fits === undefined && length > 0; --length)
    fits = [last.slice(0, length) + '…'].find(has_room);
  if (fits === undefined) return 0;
  pen.fillText(fits, x, y);
  return pen.measureText(fits).width;
}

/**
 * Clears a canvas and fits its pixels to the screen.
 * @param {HTMLElement} element
 */
function prepare(element) {
  const canvas = /** @type {HTMLCanvasElement} */ (element),
    {clientWidth: width, clientHeight: height} = canvas,
    scale = devicePixelRatio || 1,
    pen = /** @type {Pen} */ (canvas.getContext('2d'));
  if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
  }
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.clearRect(0, 0, width, height);
  return {pen, width, height};
}

/** @type {(node: HTMLElement, words: string) => void} Screen readers repeat a text that is set again. */
function set_text(node, words) {
  if (node.textContent !== words) node.textContent = words;
}

export {box, by_id, circle, cross, line, look, prepare, read_look, set_text, text};
