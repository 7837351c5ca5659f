cmake_minimum_required(VERSION 3.25)
project(nines VERSION 0.6.0 LANGUAGES C CXX
        DESCRIPTION "High-availability and Raft fault-tolerance simulator")

option(NINES_WERROR "Warnings are errors" OFF)
option(NINES_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(NINES_INSTALL "Install the program and the libraries" ${PROJECT_IS_TOP_LEVEL})
option(NINES_BATCHES "Compile up to 64 files at a time, and readers with less optimisation: twice as fast" ON)
option(NINES_PRECOMPILE "Without batches: precompile the headers of libraries. This hides missing includes." OFF)
option(NINES_OPTIMIZE_ALL "Optimise readers and commands fully, also in batches" OFF)
option(NINES_BENCH "Build the benchmarks" OFF)
option(NINES_FUZZ "Build the libFuzzer targets (clang only)" OFF)
option(NINES_MPI "`mpirun nines sweep` (Open MPI through Boost.MPI); the tests build such a program beside `nines` where they find both" OFF)
set(NINES_SANITIZE "" CACHE STRING "Sanitizers, for example address,undefined")

if(PROJECT_IS_TOP_LEVEL)
  if(NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
  endif()
  set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
  set(CMAKE_CXX_FLAGS_RELEASE "-O2")   # No -DNDEBUG: invariants are checked in every build.
else()
  set_property(DIRECTORY PROPERTY EXCLUDE_FROM_ALL ON)   # An enclosing project builds only the targets that it links to.
endif()
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)

# The compiler cache gets paths relative to the source tree, so that several clones can share its entries. It learns the headers of a file from the
# compiler's own list (CCACHE_DEPEND), which saves a second run of the preprocessor.
find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1 ${CCACHE})
endif()

# Compiler options of every target. -ffp-contract=off: the compiler must not fuse a*b+c, so that results have the same bytes on every processor.
add_library(nines_options INTERFACE)
target_include_directories(nines_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_options(nines_options INTERFACE
  -ffp-contract=off -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wold-style-cast
  -Wdouble-promotion -Wnon-virtual-dtor -Woverloaded-virtual $<$<BOOL:${NINES_WERROR}>:-Werror>)
# Not in tests: there g++ 12 warns wrongly of null pointers inside the inlined standard library.
target_compile_options(nines_options INTERFACE $<$<NOT:$<BOOL:$<TARGET_PROPERTY:NINES_IS_TEST>>>:-Wnull-dereference>)
# In tests, g++ also warns wrongly of array bounds when a std::string is copied (GCC bug 105329 and similar ones). Even the length of a path can
# decide whether it does.
target_compile_options(nines_options INTERFACE
  "$<$<AND:$<CXX_COMPILER_ID:GNU>,$<BOOL:$<TARGET_PROPERTY:NINES_IS_TEST>>>:-Wno-array-bounds;-Wno-restrict>")
target_compile_options(nines_options INTERFACE -Wno-pedantic)   # The key of an event is an unsigned __int128, which -Wpedantic rejects.
# With little optimisation, g++ 12 warns wrongly that the value of an empty std::optional is read.
target_compile_options(nines_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
# The warnings of g++'s optimiser differ from release to release and are often wrong. They are errors only with g++ 12, which CI uses.
if(NINES_WERROR AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
  foreach(warning null-dereference array-bounds restrict stringop-overflow stringop-overread free-nonheap-object)
    target_compile_options(nines_options INTERFACE -Wno-error=${warning})
  endforeach()
endif()
# In a batch, g++ treats every file but the first as a header. It then warns about types with members from an anonymous namespace.
target_compile_options(nines_options INTERFACE $<$<AND:$<CXX_COMPILER_ID:GNU>,$<BOOL:${NINES_BATCHES}>>:-Wno-subobject-linkage>)
# g++ collects its garbage too often for a batch. It takes 6 % less time if it waits until it uses 1 GiB.
target_compile_options(nines_options INTERFACE $<$<AND:$<CXX_COMPILER_ID:GNU>,$<BOOL:${NINES_BATCHES}>>:--param=ggc-min-heapsize=1048576>)
if(NINES_SANITIZE)
  target_compile_definitions(nines_options INTERFACE NINES_SANITIZED)
  target_compile_options(nines_options INTERFACE -fsanitize=${NINES_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  target_link_options(nines_options INTERFACE -fsanitize=${NINES_SANITIZE})
  if(CMAKE_CXX_COMPILER_ID MATCHES "Clang" AND CMAKE_GENERATOR STREQUAL "Ninja")
    # Ninja compiles in the build folder. With a relative path, several clones can share the compiler cache.
    file(RELATIVE_PATH ignored ${CMAKE_BINARY_DIR} ${PROJECT_SOURCE_DIR}/tests/support/sanitizer_ignore.txt)
    target_compile_options(nines_options INTERFACE -fsanitize-blacklist=${ignored})
  endif()
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=lld NINES_HAS_LLD)   # Instrumented programs are large, and this linker is three times as fast.
  target_link_options(nines_options INTERFACE $<$<AND:$<CXX_COMPILER_ID:Clang>,$<BOOL:${NINES_HAS_LLD}>>:-fuse-ld=lld>)
endif()

if(POLICY CMP0167)
  cmake_policy(SET CMP0167 NEW)   # Boost has its own CMake files, and CMake 3.30 warns unless they are used.
endif()
if(EMSCRIPTEN)
  include(sim/wasm/platform.cmake)
else()
  find_package(Threads REQUIRED)
  find_package(Boost 1.74 REQUIRED COMPONENTS program_options)
  find_package(Eigen3 REQUIRED NO_MODULE)
  find_package(HDF5 REQUIRED COMPONENTS C HL)
  include(scenarios/package/hdf5.cmake)
  find_package(spdlog REQUIRED)
  find_package(fmt REQUIRED)
  find_package(yaml-cpp REQUIRED)
  find_package(pugixml 1.11 REQUIRED)
  find_package(nlohmann_json REQUIRED)
  find_package(tl-expected REQUIRED)
  find_package(FastFloat REQUIRED)
  include(scenarios/package/utf8proc.cmake)
  find_path(RANDOM123_INCLUDE_DIR Random123/philox.h REQUIRED)
endif()

include(scenarios/package/libraries.cmake)
add_subdirectory(scenarios)   # Ninja compiles in this order. The longest jobs must not be the last.
add_subdirectory(sim)
add_subdirectory(analysis)
add_subdirectory(models)
include(scenarios/package/aliases.cmake)
if(NINES_INSTALL)
  include(scenarios/package/install.cmake)
endif()
if(NINES_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(NINES_BENCH)
  add_subdirectory(bench)
endif()
