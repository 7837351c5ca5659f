// The Web Worker of nines.html. pack.cmake puts Emscripten's loader, which defines load_engine(), before this script.
// Its first message is {module}, the compiled engine. Each further one is a request {name, body}. It answers with any number of {line}, then with
// {memory_bytes} or, if the engine has crashed, with {crash}.
let engine = null;

const start_engine = module =>
  new Promise((resolve, reject) => {
    function instantiateWasm(imports, done) {
      WebAssembly.instantiate(module, imports).then(instance => done(instance, module), reject);
    }
    load_engine({instantiateWasm}).then(resolve, reject);
  });

onmessage = async ({data: {module, name, body}}) => {
  if (module) {
    engine = start_engine(module);
    return;
  }
  try {
    const started = await engine;
    started.ccall('nines_answer', null, ['string', 'string'], [name, body]);
    postMessage({memory_bytes: started.HEAPU8.length});
  } catch (error) {
    postMessage({crash: String(error)});
  }
};
