# The targets of nines.html. sim/CMakeLists.txt includes this file instead of defining the command line.
set(web ${CMAKE_CURRENT_LIST_DIR})

target_link_options(nines_pack_catalogs PRIVATE -O1 -sNODERAWFS)   # It runs in Node.js during the build.

file(GLOB_RECURSE engine_sources CONFIGURE_DEPENDS server/*.cpp)
list(FILTER engine_sources EXCLUDE REGEX "/(access|http|response|worker)\\.cpp$")
foreach(name workbench premises_form commands/requirements options/business_options options/option_table options/option_value options/words)
  list(APPEND engine_sources ${CMAKE_CURRENT_SOURCE_DIR}/cli/${name}.cpp)
endforeach()
add_executable(engine ${web}/engine.cpp)
nines_sources(engine ${engine_sources})
nines_generated(engine ${digest_code})
target_link_libraries(engine PRIVATE sim_commands_report nines_options)
# The most memory is most_worker_bytes of server/limits.hpp.
target_link_options(engine PRIVATE --no-entry --js-library=${web}/imports.js -sMAXIMUM_MEMORY=2GB -sENVIRONMENT=worker -sMODULARIZE -sEXPORT_NAME=load_engine
                    -sEXPORTED_FUNCTIONS=_nines_answer -sEXPORTED_RUNTIME_METHODS=ccall,HEAPU8 -sINCOMING_MODULE_JS_API=instantiateWasm
                    -sDYNAMIC_EXECUTION=0)
set_target_properties(engine PROPERTIES LINK_DEPENDS ${web}/imports.js)

add_custom_command(
  OUTPUT ${PROJECT_BINARY_DIR}/nines.html
  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D ENGINE=$<TARGET_FILE_DIR:engine>/engine -D EMSCRIPTEN=${EMSCRIPTEN_ROOT_PATH}
          -D OUT=${PROJECT_BINARY_DIR}/nines.html -P ${web}/pack.cmake
  DEPENDS engine ${served_parts} ${web}/pack.cmake ${web}/transport.js ${web}/worker.js server/join.cmake ${report_pages}/join.cmake
  COMMENT "Packing nines.html"
  VERBATIM)
add_custom_target(page DEPENDS ${PROJECT_BINARY_DIR}/nines.html)
