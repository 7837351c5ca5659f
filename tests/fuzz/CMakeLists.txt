# libFuzzer targets: part of cmake --preset asan, or -DNINES_FUZZ=ON -DNINES_SANITIZE=address,undefined with clang++; `fuzzers` builds them all. Each
# runs as a test for NINES_FUZZ_SECONDS on its corpus; what it finds is left in the build directory as crash-*, timeout-* or oom-*.
if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  message(FATAL_ERROR "libFuzzer comes with clang: -DCMAKE_CXX_COMPILER=clang++")
endif()

add_custom_target(fuzzers)

# The code under test reports its coverage; without it the fuzzer is blind.
foreach(library scenarios_reader_logs scenarios_reader_schema scenarios_reader_import models_broker models_topology models_base)
  target_compile_options(${library} PRIVATE -fsanitize=fuzzer-no-link)
endforeach()

function(nines_fuzzer name)
  add_executable(${name} ${name}.cpp)
  target_link_libraries(${name} PRIVATE ${ARGN} tests_paths nines_options)
  target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
  target_link_options(${name} PRIVATE -fsanitize=fuzzer)
  add_dependencies(fuzzers ${name})
endfunction()
nines_fuzzer(read_scenario_fuzzer scenarios_reader_schema)
nines_fuzzer(import_fuzzer scenarios_reader_import)
nines_fuzzer(log_fuzzer scenarios_reader_import)

# Seeds are the committed corpus and what other tests have of the kind; new inputs go to a folder of the build.
function(nines_fuzz_test name fuzzer dictionary)
  set(found ${CMAKE_CURRENT_BINARY_DIR}/found_${name})
  file(MAKE_DIRECTORY ${found})
  add_test(NAME fuzz.${name}
           COMMAND ${fuzzer} -max_total_time=${NINES_FUZZ_SECONDS} -timeout=10 -rss_limit_mb=2048 -max_len=20000 -print_final_stats=1
                   -dict=${CMAKE_CURRENT_SOURCE_DIR}/${dictionary} ${found} ${ARGN}
           WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
  math(EXPR limit "${NINES_FUZZ_SECONDS} + 300")
  set_tests_properties(fuzz.${name} PROPERTIES TIMEOUT ${limit})
endfunction()
nines_fuzz_test(read_scenario read_scenario_fuzzer scenario.dict ${CMAKE_CURRENT_SOURCE_DIR}/corpus ${PROJECT_SOURCE_DIR}/scenarios/library
                ${PROJECT_SOURCE_DIR}/tests/scenarios/reader/schema/malformed)
nines_fuzz_test(import import_fuzzer import.dict ${CMAKE_CURRENT_SOURCE_DIR}/imports ${PROJECT_SOURCE_DIR}/tests/scenarios/reader/import/kubectl)
# The following tests get a fifth of the time each.
math(EXPR NINES_FUZZ_SECONDS "(${NINES_FUZZ_SECONDS} + 4) / 5")
nines_fuzz_test(log log_fuzzer log.dict ${CMAKE_CURRENT_SOURCE_DIR}/logs)
# One test for each reader of `nines import FILE...`, with its own seeds.
foreach(form manifests products compose application topology eksctl gitops)
  nines_fuzz_test(import_${form} import_fuzzer import.dict ${CMAKE_CURRENT_SOURCE_DIR}/forms/${form})
endforeach()
