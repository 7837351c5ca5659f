'use strict';
// The data of the page. The program writes them into the page; during development, sample.js does.
const data = JSON.parse(document.getElementById('data').textContent);

// ?theme=dark or ?theme=light overrides the system's choice.
const theme = new URLSearchParams(location.search).get('theme');
if (theme) document.documentElement.dataset.theme = theme;

// Puts the product's own nouns into a text: "2 brokers" gives "2 servers". Keys and names stay, by the rules of rewording.hpp.
const usual_noun = /(?<=^|[\s(])(?<!pool |network )([Bb]roker|[Pp]artition|[Zz]one|[Rr]egion)(?=s?(?:$|[\s,;)?']|-failover|\.(?:$|\s)|:(?:$|\s(?!\d))))/g;
const reworded = text => with_nouns(text, data.nouns);
function with_nouns(text, nouns) {
  if (!nouns || typeof text !== 'string') return text;
  return text.replace(usual_noun, (usual, _, at) => {
    const is_there = name => text.slice(Math.max(0, at + 1 - name.length), at + name.length).toLowerCase().includes(name.toLowerCase());
    if (nouns.names?.some(name => name.length > usual.length + 1 && is_there(name))) return usual;
    const own = nouns[usual.toLowerCase()] ?? usual;
    return usual === usual.toLowerCase() ? own : own[0].toUpperCase() + own.slice(1);
  });
}

// Elements. Text from the data is only ever set as text, never as markup. Styles are set as properties, because the content security policy forbids
// attributes with styles.
function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (name.startsWith('on')) node.addEventListener(name.slice(2), value);
    else if (name === 'style') node.style.cssText = value;
    else if (value !== null && value !== undefined && value !== false) node.setAttribute(name, value === true ? '' : value);
  }
  node.append(...children.flat().filter(child => child !== null && child !== undefined && child !== false).map(reworded));
  return node;
}
const el = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);
const svg = (tag, attributes, ...children) => fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
