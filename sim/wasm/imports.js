// The JavaScript functions that engine.cpp calls, as a library for Emscripten's linker.
addToLibrary({
  nines_send__sig: 'vp',
  nines_send__deps: ['$UTF8ToString'],
  nines_send: function (line) {
    postMessage({line: UTF8ToString(line)});
  },
});
