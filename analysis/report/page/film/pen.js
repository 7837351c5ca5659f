'use strict';
// The state of the player, and the shapes and texts that both canvases draw.
const by_id = id => document.getElementById(id);
const state = {now: 0, playing: false, speed: 0, last: 0, shown: -1, colours: {}, size: 15, font: ''}; // speed 0: guided
const speed = () => state.speed || guided(state.now);

function line(pen, way, colour, width = 2, dash = []) {
  pen.strokeStyle = colour;
  pen.lineWidth = width;
  pen.setLineDash(dash);
  pen.beginPath();
  way.forEach(([x, y], i) => (i ? pen.lineTo(x, y) : pen.moveTo(x, y)));
  pen.stroke();
  pen.setLineDash([]);
}
function dot(pen, x, y, colour, radius, full) {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 7);
  pen.fillStyle = full ? colour : state.colours.paper;
  pen.fill();
  if (!full) {
    pen.strokeStyle = colour;
    pen.lineWidth = 2;
    pen.stroke();
  }
}
function box(pen, x, y, width, height, colour, fill) {
  pen.beginPath();
  pen.roundRect(x, y, width, height, 6);
  if (fill) {
    pen.fillStyle = fill;
    pen.fill();
  }
  pen.strokeStyle = colour;
  pen.lineWidth = 1;
  pen.stroke();
}
// Writes the first of the texts that fits into `room`. With `cut`, the last one is shortened until it fits.
function text(pen, words, x, y, colour, {bold, align = 'left', size = 1, room = Infinity, cut} = {}) {
  pen.font = `${bold ? 600 : 400} ${state.size * size}px ${state.font}`;
  pen.fillStyle = colour;
  pen.textAlign = align;
  pen.textBaseline = 'alphabetic';
  const choices = [words].flat().map(reworded);
  let fits = choices.find(one => pen.measureText(one).width <= room);
  if (fits === undefined && cut)
    for (fits = choices.at(-1); fits.length > 1 && pen.measureText(fits + '…').width > room;) fits = fits.slice(0, -1);
  if (cut && !choices.includes(fits)) fits += '…';
  if (fits === undefined) return 0;
  pen.fillText(fits, x, y);
  return pen.measureText(fits).width;
}

function prepare(canvas) {
  const width = canvas.clientWidth,
    height = canvas.clientHeight,
    scale = devicePixelRatio || 1,
    pen = canvas.getContext('2d');
  if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
  }
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.clearRect(0, 0, width, height);
  return {pen, width, height};
}
