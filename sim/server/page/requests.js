'use strict';
// Requests, one at a time, and their progress. send_request() carries them: that of server.js, or in nines.html that of ../../wasm/transport.js.
/** @type {(AbortController & {name: string}) | null} */
let running = null; // The AbortController of the request that is under way, with its `name`.

const cancel_request = () => running?.abort('by another request');
addEventListener('beforeunload', cancel_request); // Otherwise a reload would break the connection, and the change would count as failed.

// Shows what is being worked on, after a second. Returns the functions to update and to remove that.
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

// Cancels the previous request. Gives {answer}, {errors}, or {cancelled}, which is the reason, such as 'by the user' or 'by another request'.
/** @type {(name: string, body: object, words: string) => Promise<Answered<any>>} */
async function ask(name, body, words) {
  cancel_request();
  const own = (running = Object.assign(new AbortController(), {name})),
    display = progress_display(words, () => own.abort('by the user'));
  let result = {errors: [{what: 'The server ended the response early.'}]};
  await send_request(name, JSON.stringify(body), own.signal, line => (line.progress ? display.update(line) : (result = line)));
  display.remove();
  if (running === own) running = null;
  return own.signal.aborted ? {cancelled: own.signal.reason} : result;
}

/**
 * Does long work that another request would cancel. Until it ends, the tabs and `others` take no input.
 * @type {<Result>(work: () => Promise<Result>, ...others: string[]) => Promise<Result>}
 */
async function undisturbed(work, ...others) {
  const parts = document.querySelectorAll(['#tabs', '#files', ...others].join());
  for (const part of parts) part.inert = true;
  try {
    return await work();
  } finally {
    for (const part of parts) part.inert = false;
  }
}
