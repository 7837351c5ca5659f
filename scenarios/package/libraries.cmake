# Each folder is one static library, which may link only to libraries of lower layers.

# With NINES_PRECOMPILE, a target of many files parses the common headers of the libraries once. A batch reads them only once anyway.
function(nines_precompile target)
  if(NOT NINES_PRECOMPILE OR ARGC LESS 8)
    return()
  endif()
  target_precompile_headers(${target} PRIVATE <algorithm> <chrono> <cmath> <filesystem> <functional> <map> <memory> <optional> <set> <span> <sstream>
                            <string> <variant> <vector> <tl/expected.hpp>)
  if(target MATCHES "^tests_" AND NOT target STREQUAL tests_support)
    target_precompile_headers(${target} PRIVATE <gmock/gmock.h>)
  endif()
endfunction()

# nines_sources(target [BATCH N] FILE...) adds source files to a target. With NINES_BATCHES, up to 64 or N of them are compiled as one file, which
# includes them by paths relative to the source tree. CMake's own unity builds use absolute paths, with which two clones cannot share a compiler cache.
function(nines_sources target)
  cmake_parse_arguments(given "" BATCH "" ${ARGN})
  set(sources ${given_UNPARSED_ARGUMENTS})
  if(NOT given_BATCH)
    set(given_BATCH 64)
  endif()
  if(NOT NINES_BATCHES)
    target_sources(${target} PRIVATE ${sources})
    nines_precompile(${target} ${sources})
    return()
  endif()
  list(LENGTH sources count)
  math(EXPR batches "(${count} + ${given_BATCH} - 1) / ${given_BATCH}")
  foreach(number RANGE 1 ${batches})
    math(EXPR begin "${count} * (${number} - 1) / ${batches}")
    math(EXPR size "${count} * ${number} / ${batches} - ${begin}")
    list(SUBLIST sources ${begin} ${size} batch)
    set(text "")
    foreach(source ${batch})
      cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
      string(APPEND text "#include \"${source}\"\n")
    endforeach()
    set(file ${PROJECT_BINARY_DIR}/batches/${target}_${number}.cpp)
    file(CONFIGURE OUTPUT ${file} CONTENT "${text}")
    target_sources(${target} PRIVATE ${file})
  endforeach()
endfunction()

# The level that compiles fastest. With g++, -Og is no slower than -O0, because it leaves less code; with clang it means -O1.
set(least_optimized $<IF:$<CXX_COMPILER_ID:GNU>,-Og,-O0>)

# nines_quick(-O1 TARGET...) sets a lower optimisation level for Release, and none for sanitizers. It is for readers, writers and commands, which take
# longer to compile than to run. Without NINES_BATCHES or with NINES_OPTIMIZE_ALL, as for packages, it changes nothing in Release.
function(nines_quick level)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE $<$<AND:$<CONFIG:Release>,$<BOOL:${NINES_BATCHES}>,$<NOT:$<BOOL:${NINES_OPTIMIZE_ALL}>>>:${level}>
                           $<$<CONFIG:Sanitize>:${least_optimized}>)
  endforeach()
endfunction()

# nines_generated(target FILE...) adds source files that the build writes. They are compiled in a target of their own. Otherwise CMake would compile
# no file of `target` until all libraries below it are complete, and processors would be idle meanwhile.
function(nines_generated target)
  add_library(${target}_generated OBJECT ${ARGN})
  target_include_directories(${target}_generated PRIVATE $<TARGET_PROPERTY:${target},INCLUDE_DIRECTORIES>)
  target_link_libraries(${target}_generated PRIVATE nines_options)
  nines_quick(${least_optimized} ${target}_generated)
  target_sources(${target} PRIVATE $<TARGET_OBJECTS:${target}_generated>)
endfunction()

# nines_fast_first(PROGRAM) links the simulation and the solvers before all other code. If several files contain the same inline function, the linker
# keeps the first copy. The copies in readers, commands and tests are hardly optimised.
function(nines_fast_first program)
  foreach(library models_base models_topology models_raft models_failure models_broker models_services models_workload models_world
          sim_engine_cluster sim_engine_requests sim_sampling analysis_stats analysis_exact analysis_load analysis_rare)
    target_sources(${program} PRIVATE $<TARGET_OBJECTS:${library}>)
  endforeach()
endfunction()

# Offers a library to other projects: it is installed, and find_package(nines) finds it.
function(nines_export name)
  add_library(nines::${name} ALIAS ${name})
  target_include_directories(${name} INTERFACE $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<INSTALL_INTERFACE:include/nines>)
  target_compile_features(${name} INTERFACE cxx_std_20)
  if(NINES_INSTALL)
    install(TARGETS ${name} EXPORT nines ARCHIVE DESTINATION lib/nines COMPONENT dev)
  endif()
endfunction()

# nines_library(models/raft models_quorum) builds the library models_raft from the files below models/raft and links it to models_quorum.
function(nines_library folder)
  string(REPLACE "/" "_" name ${folder})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${folder}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/(main|mpi_crew)\\.cpp$")   # These files belong to other targets.
  list(REMOVE_ITEM sources ${nines_unavailable_sources})
  if(sources)
    add_library(${name} STATIC)
    nines_sources(${name} ${sources})
    target_link_libraries(${name} PUBLIC ${ARGN} PRIVATE $<BUILD_INTERFACE:nines_options>)
  else()
    add_library(${name} INTERFACE)
    target_link_libraries(${name} INTERFACE ${ARGN})
  endif()
  nines_export(${name})
endfunction()
