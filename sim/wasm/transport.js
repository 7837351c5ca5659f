'use strict';
// Carries the requests of nines.html to a Web Worker. It takes the place of ../server/page/server.js.
const link_words = location.protocol === 'file:' ? 'Others open it with "Paste…" in their own nines.html.' : 'Others can open this design with the link.';
const most_body_bytes = 1 << 20, // As in ../server/limits.hpp.
  most_idle_bytes = 256 << 20; // A worker frees its memory only when it ends.
let unpacked = null, // A promise of {module, script_url}. All workers share the compiled module, so a new one starts in milliseconds.
  idle_worker = null;

async function unpack_engine() {
  const block = id => document.getElementById(id).textContent,
    packed = atob(block('engine-code')),
    bytes = new Uint8Array(packed.length);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = packed.charCodeAt(i);
  const code = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  return {module: await WebAssembly.compile(code), script_url: URL.createObjectURL(new Blob([block('worker-script')], {type: 'text/javascript'}))};
}

function start_worker({module, script_url}) {
  const worker = new Worker(script_url);
  worker.postMessage({module});
  return worker;
}

// Gives the worker's last message, or {} if `signal` aborts.
const work_on = (worker, request, signal, take) =>
  new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => resolve({}));
    worker.onmessage = ({data}) => (data.line ? take(JSON.parse(data.line)) : resolve(data));
    worker.onerror = event => reject(new Error(event.message ?? 'Web Workers are blocked'));
    worker.postMessage(request);
  });

// Calls `take` with each line of the response. It ends after the last one, or when `signal` aborts.
async function send_request(name, body, signal, take) {
  const refuse = what => take({errors: [{what}]});
  if (new Blob([body]).size > most_body_bytes) return refuse('The page accepts up to 1 MiB of text. For larger inputs, use the command line.');
  try {
    const engine = await (unpacked ??= unpack_engine());
    if (signal.aborted) return;
    const worker = idle_worker ?? start_worker(engine);
    idle_worker = null;
    const {memory_bytes = Infinity, crash} = await work_on(worker, {name, body}, signal, take);
    if (crash) refuse(`The browser could not finish this (${crash}). Try the command line.`);
    if (memory_bytes <= most_idle_bytes) idle_worker = worker;
    else worker.terminate();
  } catch (error) {
    refuse(`nines cannot start here (${error.message}). Save this file, and open it in a current Chrome, Edge, Firefox or Safari that allows WebAssembly.`);
  }
}
