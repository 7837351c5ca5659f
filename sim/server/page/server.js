'use strict';
// Carries requests to the server of `nines serve`.
const token = take_token(),
  link_words = 'Anyone who runs nines can open this design with the link.';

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

// Calls `take` with each line of the response. The line that a killed worker has left unfinished is skipped.
async function read_lines(response, take) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = '', part = await reader.read(); !part.done; part = await reader.read()) {
    const all = (rest + part.value).split('\n');
    rest = all.pop();
    for (const line of all.filter(one => one.endsWith('}'))) take(JSON.parse(line));
  }
}

// Calls `take` with each line of the response. It ends after the last one, or when `signal` aborts.
async function send_request(name, body, signal, take) {
  try {
    await read_lines(await fetch(`/api/${name}`, {method: 'POST', headers: {Authorization: `Bearer ${token}`}, body, signal}), take);
  } catch {
    take({errors: [{what: 'The server does not answer. Start nines serve again, and open its new address in this tab.'}]});
  }
}
