'use strict';
// The server sends this page for an address without the right token. ../page/server.js moves the token from the address into the tab's storage, so a
// reload arrives here too, and continues at once.
const query = new URLSearchParams(location.search);

function enter(token) {
  query.set('token', token);
  history.replaceState(null, '', `/?${query}${location.hash}`);
  location.reload();
}

const complain = text => Object.assign(document.getElementById('mistake'), {textContent: text, hidden: false});

function stored_token() {
  try {
    return sessionStorage.getItem('token');
  } catch {
    return null; // The browser forbids storage.
  }
}

if (query.has('token')) {
  complain('That token is wrong, or from an earlier start.');
  query.delete('token');
  history.replaceState(null, '', Object.assign(new URL(location), {search: query}));
} else if (stored_token()) {
  document.body.hidden = true;
  enter(stored_token());
}
document.getElementById('linked').hidden = !location.hash.startsWith('#from=');
document.querySelector('form').addEventListener('submit', event => {
  event.preventDefault();
  const [, token] = document.getElementById('address').value.trim().match(/(?:^|token=)([0-9a-f]+)(?:$|[&#])/) ?? [];
  if (token) enter(token);
  else complain('This address has no token. Copy the whole line.');
});
