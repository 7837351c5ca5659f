'use strict';
// Requests to the server, one at a time, and their progress.
const token = take_token();
let running = null; // The AbortController of the request that is under way, with its `name`.

// Moves the token from the address, which people share, into the storage of this tab. After a reload, ../token_page/token.js finds it there.
function take_token() {
  const address = new URL(location),
    given = address.searchParams.get('token');
  if (given === null) return null;
  address.searchParams.delete('token');
  history.replaceState(null, '', address);
  try {
    sessionStorage.setItem('token', given);
  } catch {
    // The browser forbids storage, so a reload asks for the token.
  }
  return given;
}

const cancel_request = () => running?.abort('by another request');

// Calls `take` with each line of the response. The line that a killed worker has left unfinished is skipped.
async function read_lines(response, take) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = '', part = await reader.read(); !part.done; part = await reader.read()) {
    const all = (rest + part.value).split('\n');
    rest = all.pop();
    for (const line of all.filter(one => one.endsWith('}'))) take(JSON.parse(line));
  }
}

// Shows what the server does, after a second. Returns the functions to update and to remove that.
function progress_display(words, cancel) {
  const box = document.getElementById('work'),
    [text, clock, bar] = [el('span', null, words), el('span', {class: 'clock', 'aria-hidden': 'true'}), el('progress', {'aria-label': 'Progress'})],
    start = performance.now();
  const timer = setInterval(() => {
    if (!text.isConnected) box.replaceChildren(bar, text, clock, action('Cancel', cancel));
    const seconds = Math.floor((performance.now() - start) / 1000);
    clock.textContent = `${seconds}\u00a0s${seconds >= 10 ? '; this can take minutes' : ''}`;
  }, 1000);
  return {
    update({progress, share}) {
      text.textContent = progress;
      if (share >= 0) bar.value = share;
      else bar.removeAttribute('value');
    },
    remove() {
      clearInterval(timer);
      if (text.isConnected) box.replaceChildren();
    },
  };
}

// Cancels the previous request. Gives {answer}, {errors}, or {cancelled}, which is 'by the user' or 'by another request'.
async function ask(name, body, words) {
  cancel_request();
  const own = (running = Object.assign(new AbortController(), {name})),
    display = progress_display(words, () => own.abort('by the user'));
  let result = {errors: [{what: 'The server ended the response early.'}]};
  try {
    const options = {method: 'POST', headers: {Authorization: `Bearer ${token}`}, body: JSON.stringify(body), signal: own.signal};
    await read_lines(await fetch(`/api/${name}`, options), line => (line.progress ? display.update(line) : (result = line)));
  } catch {
    result = {errors: [{what: 'The server does not answer. Start nines serve again, and open its new address in this tab.'}]};
  }
  display.remove();
  if (running === own) running = null;
  return own.signal.aborted ? {cancelled: own.signal.reason} : result;
}
