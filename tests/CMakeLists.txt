# Tests are found by their folder and file name, so a new test needs no entry here.
#   tests/models/raft/election_test.cpp            becomes part of the GoogleTest program tests_models
#   tests/models/raft/allocation_figures_test.cpp  becomes part of tests_figures, which is built only without sanitizers, because they are slow
#   tests/analysis/export/opens_test.py            runs under python3, tests/sim/cli/exit_codes_test.sh under sh, with the program's path in $NINES
include(GoogleTest)

set(NINES_FUZZ_SECONDS 60 CACHE STRING "How long each libFuzzer target runs as a test")
option(NINES_LONG_TESTS "Tests that are too long for every run, such as benchmarks" OFF)

# In a build with sanitizers, the name of every test begins with theirs, so that one test run can cover several builds:
# "thread.Run.MergesInIndexOrder".
set(prefix "")
if(NINES_SANITIZE)
  string(REPLACE "," "-" prefix "${NINES_SANITIZE}.")
endif()

find_package(GTest REQUIRED)
add_custom_target(tests)

# `sh tests/run.sh` without options builds only the programs that usual.txt names, and those that its scripts call.
add_custom_target(tests_usual)
add_dependencies(tests_usual nines)
file(STRINGS usual.txt usual_programs REGEX "^tests_")

# The tests use the first Python that has the modules of scenarios/packages.txt: Debian's, or one in the PATH, such as that of a conda environment.
function(nines_has_modules result python)
  execute_process(COMMAND ${python} -c "import importlib.util as u; assert u.find_spec('xarray')" RESULT_VARIABLE failed ERROR_QUIET)
  if(failed)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
find_program(PYTHON python3 HINTS /usr/bin VALIDATOR nines_has_modules NO_CACHE)
find_program(PYTHON python3 HINTS /usr/bin NO_CACHE)

# The time limit of a test, in seconds.
set(properties TIMEOUT 1200)
if(NINES_LONG_TESTS)
  set(properties TIMEOUT 7200)
endif()

# nines_test_program(tests_models FILES tests_support) builds a GoogleTest program from FILES, linked with tests_support.
function(nines_test_program name files)
  if(NOT files)
    return()
  endif()
  add_executable(${name})
  nines_sources(${name} ${files})
  target_link_libraries(${name} PRIVATE ${ARGN} tests_paths nines_options tl::expected GTest::gmock_main)
  set_target_properties(${name} PROPERTIES NINES_IS_TEST ON)
  if(CMAKE_BUILD_TYPE MATCHES "Release|Sanitize")
    target_compile_options(${name} PRIVATE ${least_optimized})   # Compiling the tests takes longer than running them.
  endif()
  if(tests_support IN_LIST ARGN AND NOT NINES_SANITIZE STREQUAL "thread")
    nines_fast_first(${name})
  endif()
  gtest_discover_tests(${name} TEST_PREFIX "${prefix}" DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
                       PROPERTIES ${properties} ENVIRONMENT PYTHON=${PYTHON})
  add_dependencies(tests ${name})
  if(name IN_LIST usual_programs)
    add_dependencies(tests_usual ${name})
  endif()
endfunction()

# nines_tests(models tests_support) builds all *.cpp below tests/models into `tests_models`. Files after SOURCES are added to them.
function(nines_tests folder)
  cmake_parse_arguments(given "" "" SOURCES ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "_(main|figures_test)\\.cpp$")   # A file *_main.cpp is a program of its own.
  string(REPLACE "/" "_" name tests_${folder})
  list(APPEND sources ${given_SOURCES})
  nines_test_program(${name} "${sources}" ${given_UNPARSED_ARGUMENTS})
endfunction()

add_library(tests_paths STATIC support/source_path.cpp)
target_compile_definitions(tests_paths PRIVATE NINES_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_link_libraries(tests_paths PRIVATE nines_options)

# Small and random clusters, and checkers, for all tests that simulate a world.
file(GLOB support CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp)
list(FILTER support EXCLUDE REGEX "/source_path\\.cpp$")
add_library(tests_support STATIC)
nines_sources(tests_support ${support})
target_link_libraries(tests_support PUBLIC sim_engine_cluster sim_engine_requests sim_commands_fuzz PRIVATE nines_options)
set_target_properties(tests_support PROPERTIES NINES_IS_TEST ON)

# The tests of the simulator use these helpers of the reader's tests.
set(reader_helpers ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/reader/schema/files.cpp ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/reader/import/imports.cpp)

if(NINES_SANITIZE STREQUAL "thread")
  if(NINES_LONG_TESTS)
    nines_tests(sim tests_support sim_cli sim_api SOURCES ${reader_helpers})
    return()
  endif()
  # Tests of the code that has locks and threads.
  set(threads sim/commands/fuzz/campaign_test.cpp sim/parallel/in_order_test.cpp scenarios/reader/translate/memo_test.cpp
      sim/run/replicate_test.cpp sim/commands/sweep/crew_test.cpp sim/commands/sweep/journal_test.cpp)
  list(TRANSFORM threads PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
  nines_test_program(tests_threads "${threads}" tests_support)
  set(threads parallel/in_order.cpp parallel/thread_group.cpp run/replicate.cpp commands/sweep/crew.cpp commands/sweep/journal.cpp
      commands/sweep/queue.cpp)
  list(TRANSFORM threads PREPEND ${PROJECT_SOURCE_DIR}/sim/)
  target_sources(tests_threads PRIVATE ${threads})
  return()
endif()
# Textbook solutions, with which tests compare the solver and the latency model.
file(GLOB textbook CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/textbook/*.cpp)
add_library(tests_textbook STATIC)
nines_sources(tests_textbook ${textbook})
target_link_libraries(tests_textbook PUBLIC analysis_exact analysis_load PRIVATE nines_options)
nines_quick(-O1 tests_textbook)

nines_tests(sim tests_support sim_cli sim_api SOURCES ${reader_helpers})
nines_tests(models tests_support models_cost)
nines_tests(analysis tests_textbook analysis_choose analysis_load analysis_rare analysis_why analysis_report analysis_export sim_sampling tests_support)
nines_tests(scenarios tests_support sim_cli)
if(NINES_FUZZ)
  add_subdirectory(fuzz)
endif()
if(NINES_LONG_TESTS OR NOT NINES_SANITIZE)
  nines_tests(seeded sim_run tests_support)
endif()
if(NINES_SANITIZE)
  return()
endif()
file(GLOB_RECURSE figures CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_figures_test.cpp)
nines_test_program(tests_figures "${figures}" tests_support tests_textbook sim_commands_incident nlohmann_json::nlohmann_json sim_commands_advise sim_api)
nines_tests(golden sim_run tests_support)
nines_tests(reference sim_commands_incident tests_support tests_textbook analysis_rare)
add_executable(draw_scenario EXCLUDE_FROM_ALL reference/draw_main.cpp reference/drawn_scenario.cpp)   # For same_bytes.py.
target_link_libraries(draw_scenario PRIVATE nines_options sim_commands_fuzz fmt::fmt)
nines_tests(real tests_support sim_run)
target_sources(tests_real PRIVATE reference/trial.cpp)
add_subdirectory(real/etcd)
add_subdirectory(real/harness)
add_subdirectory(real/clients)
nines_tests(house nines_options Boost::headers)
target_compile_options(tests_house PRIVATE -O2)   # These tests search every source file, which is slow without optimisation.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # Boost.Xpressive 1.74 casts -1 to an enumeration. Clang 16 to 19 reject that unless this diagnostic is off.
  include(CheckCXXCompilerFlag)
  check_cxx_compiler_flag(-Wenum-constexpr-conversion NINES_CHECKS_ENUM_CASTS)
  target_compile_options(tests_house PRIVATE $<$<BOOL:${NINES_CHECKS_ENUM_CASTS}>:-Wno-enum-constexpr-conversion>)
endif()

# Tests with planted bugs: planted/core.patch adds bugs to a copy of the Raft core, and the random tests of `nines fuzz` must find them. The copy's
# folder comes first in the include path, so `#include "models/raft/..."` finds the copy.
file(GLOB core CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/models/raft/*.[ch]pp)
file(GLOB swarm CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/commands/fuzz/*.cpp)
set(copy ${CMAKE_CURRENT_BINARY_DIR}/planted)
list(TRANSFORM core PREPEND ${copy}/ OUTPUT_VARIABLE copies)
list(TRANSFORM core PREPEND ${PROJECT_SOURCE_DIR}/)
set(planted ${CMAKE_CURRENT_SOURCE_DIR}/planted)
add_custom_command(
  OUTPUT ${copies}
  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D OUT=${copy} -P ${planted}/plant.cmake
  DEPENDS ${core} ${planted}/core.patch ${planted}/plant.cmake
  COMMENT "Planting bugs in a copy of the Raft core"
  VERBATIM)
add_custom_target(planted_core DEPENDS ${copies})
list(FILTER copies INCLUDE REGEX "\\.cpp$")
add_library(models_raft_planted STATIC)
nines_sources(models_raft_planted ${copies} ${swarm})
add_dependencies(models_raft_planted planted_core)
target_include_directories(models_raft_planted BEFORE PUBLIC ${copy})
target_link_libraries(models_raft_planted PUBLIC sim_engine_kernel models_quorum sim_parallel PRIVATE nines_options)
nines_tests(planted models_raft_planted)

# Test scripts. A script exits with 77 if something that it needs is missing; the test then counts as skipped.
set(environment PYTHON=${PYTHON} PYTHONDONTWRITEBYTECODE=1 NINES=${PROJECT_BINARY_DIR}/nines NINES_SOURCE_DIR=${PROJECT_SOURCE_DIR}
    NINES_BINARY_DIR=${PROJECT_BINARY_DIR})
function(nines_script name)
  add_test(NAME ${name} COMMAND ${ARGN} WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1200 ENVIRONMENT "${environment}")
endfunction()
file(GLOB_RECURSE scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.py *_test.sh)
foreach(script ${scripts})
  string(REGEX REPLACE "_test\\.(py|sh)$" "" name ${script})
  string(REPLACE "/" "." name ${name})
  if(script MATCHES "\\.py$")
    nines_script(${name} ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/${script})
  else()
    nines_script(${name} sh ${CMAKE_CURRENT_SOURCE_DIR}/${script})
  endif()
endforeach()

set_tests_properties(house.lint PROPERTIES TIMEOUT 3600)      # With an empty cache, and while other tests share its cores.
set_tests_properties(reference.trust PROPERTIES LABELS last)   # It reads the records of the tests in reference/, so it runs last.

if(NINES_LONG_TESTS)
  file(GLOB_RECURSE scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_long.sh)
  foreach(script ${scripts})
    string(REPLACE "/" "." name ${script})
    nines_script(${name} sh ${CMAKE_CURRENT_SOURCE_DIR}/${script})
    set_tests_properties(${name} PROPERTIES TIMEOUT 7200 RUN_SERIAL ON)   # Other tests at the same time would distort the benchmarks.
  endforeach()
endif()
