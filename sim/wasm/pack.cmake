# Writes nines.html: the workbench with its content security policy, the worker's script, the compressed engine, and the licences.
# cmake -D ROOT=<the source tree> -D ENGINE=<engine.js and .wasm, without the extension> -D EMSCRIPTEN=<its folder> -D OUT=<file> -P pack.cmake
include(${ROOT}/sim/server/join.cmake)

set(blocks "")
# Appends a text that the browser neither shows nor runs to `blocks`.
function(add_block id text)
  string(TOLOWER "${text}" lower)
  if(lower MATCHES "</script|<!--")
    message(FATAL_ERROR "The block '${id}' contains ${CMAKE_MATCH_0}, which would break the page.")
  endif()
  set(blocks "${blocks}<script type=\"text/plain\" id=\"${id}\">${text}</script>\n" PARENT_SCOPE)
endfunction()

file(READ ${ROOT}/LICENSE licences)
macro(add_licence name path)
  file(READ ${path} text)
  string(APPEND licences "\n\n==== ${name}\n\n${text}")
endmacro()
# Boost and LLVM's libraries ask for no notice in compiled programs.
foreach(package libeigen3-dev libexpected-dev libfast-float-dev libfmt-dev libpugixml-dev librandom123-dev libspdlog-dev libutf8proc-dev
        libyaml-cpp-dev nlohmann-json3-dev)
  add_licence(${package} /usr/share/doc/${package}/copyright)
endforeach()
add_licence(Emscripten ${EMSCRIPTEN}/LICENSE)
add_licence(musl ${EMSCRIPTEN}/system/lib/libc/musl/COPYRIGHT)
add_block(licences "${licences}")

file(READ ${ENGINE}.js loader)
file(READ ${CMAKE_CURRENT_LIST_DIR}/worker.js worker)
add_block(worker-script "${loader}\n${worker}")

execute_process(COMMAND gzip --best --no-name --stdout ${ENGINE}.wasm COMMAND base64 OUTPUT_VARIABLE engine COMMAND_ERROR_IS_FATAL ANY)
add_block(engine-code "${engine}")

join_workbench(../../wasm/transport.js)
string(APPEND policy "; script-src${scripts} 'wasm-unsafe-eval'; worker-src blob:")
# Puts a text before the first occurrence of a tag in `html`.
function(insert_before tag text)
  string(FIND "${html}" "${tag}" at)
  string(SUBSTRING "${html}" 0 ${at} before)
  string(SUBSTRING "${html}" ${at} -1 after)
  set(html "${before}${text}${after}" PARENT_SCOPE)
endfunction()
insert_before("<title>" "<meta http-equiv=\"Content-Security-Policy\" content=\"${policy}\">\n")
insert_before("<script>" "${blocks}")
file(WRITE ${OUT} "${html}")
