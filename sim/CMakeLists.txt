nines_library(sim/parallel Boost::headers Threads::Threads)
nines_library(sim/engine/kernel models_base)
# Checks that cost time on the hottest paths (see engine/kernel/key.hpp).
if(NINES_SANITIZE OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  target_compile_definitions(sim_engine_kernel INTERFACE NINES_DEBUG_CHECKS)
endif()
nines_library(sim/engine/cluster sim_engine_kernel models_world)
target_compile_options(sim_engine_cluster PRIVATE $<$<CONFIG:Release>:-O3>)   # See models/CMakeLists.txt.
nines_library(sim/engine/requests sim_engine_kernel models_workload)
nines_library(sim/sampling sim_engine_cluster analysis_exact)
nines_library(sim/run sim_sampling sim_parallel scenarios_reader_import analysis_choose analysis_why analysis_rare spdlog::spdlog)
nines_quick(-O1 sim_run)

nines_library(sim/commands/fuzz sim_engine_kernel sim_parallel models_raft)
nines_library(sim/commands/explain sim_run)
nines_library(sim/commands/incident sim_run sim_engine_requests)
nines_library(sim/commands/compare sim_run)
nines_library(sim/commands/sweep sim_commands_compare sim_commands_explain analysis_export)
nines_library(sim/commands/advise sim_commands_sweep)
nines_library(sim/commands/report sim_commands_advise sim_commands_incident)
nines_library(sim/api sim_commands_advise)
nines_quick(-Og sim_commands_explain sim_commands_incident sim_commands_compare sim_commands_sweep sim_commands_advise sim_commands_report)

file(GLOB_RECURSE all_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/*.[ch]pp ${PROJECT_SOURCE_DIR}/models/*.[ch]pp ${PROJECT_SOURCE_DIR}/analysis/*.[ch]pp
     ${PROJECT_SOURCE_DIR}/scenarios/*.[ch]pp)
set(digest_code ${CMAKE_CURRENT_BINARY_DIR}/digest.cpp)
add_custom_command(
  OUTPUT ${digest_code}
  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D VERSION=${PROJECT_VERSION} -D OUT=${digest_code} -P ${CMAKE_CURRENT_SOURCE_DIR}/cli/digest.cmake
  DEPENDS ${all_sources} ${embedded} ${CMAKE_CURRENT_SOURCE_DIR}/cli/digest.cmake
  COMMENT "Digesting the sources"
  VERBATIM)

# The program contains the page of `nines serve`, which uses the scripts of the report.
set(report_pages ${PROJECT_SOURCE_DIR}/analysis/report/page)
file(GLOB served_parts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/server/*page/* ${report_pages}/*/*.html ${report_pages}/*/*.css ${report_pages}/*/*.js
     ${report_pages}/*/*.mjs)
if(EMSCRIPTEN)
  include(wasm/page.cmake)
  return()
endif()
set(served_code ${CMAKE_CURRENT_BINARY_DIR}/served_page.cpp)
add_custom_command(
  OUTPUT ${served_code}
  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D OUT=${served_code} -P ${CMAKE_CURRENT_SOURCE_DIR}/server/embed.cmake
  DEPENDS ${served_parts} ${CMAKE_CURRENT_SOURCE_DIR}/server/embed.cmake server/join.cmake ${report_pages}/join.cmake
  COMMENT "Embedding the page of nines serve"
  VERBATIM)

# The command line is a library, so that tests can call it. Only main() is in a file of its own. The server is compiled in the same batch, because
# both read the same headers: that halves what it adds to the build.
file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/cli/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/server/*.cpp)
add_library(sim_cli STATIC)
nines_generated(sim_cli ${digest_code} ${served_code})
nines_sources(sim_cli BATCH 96 ${cli_sources})
target_link_libraries(sim_cli PUBLIC sim_commands_report sim_commands_advise sim_commands_incident sim_commands_fuzz Boost::program_options spdlog::spdlog PRIVATE nines_options)
nines_quick(${least_optimized} sim_api sim_cli)

add_executable(nines ${CMAKE_CURRENT_SOURCE_DIR}/main.cpp)
target_link_libraries(nines PRIVATE sim_cli nines_options)
nines_fast_first(nines)
set_target_properties(nines PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

# Only programs are linked with MPI, not the libraries, so projects that use nines as a library do not need MPI. The first rank writes all results, so
# the serial HDF5 library is enough.
function(nines_with_mpi program)
  target_sources(${program} PRIVATE ${PROJECT_SOURCE_DIR}/sim/commands/sweep/mpi_crew.cpp)
  target_compile_definitions(${program} PRIVATE NINES_MPI)
  target_link_libraries(${program} PRIVATE Boost::mpi MPI::MPI_CXX)
endfunction()
if(NINES_MPI)
  find_package(MPI REQUIRED COMPONENTS CXX)
  find_package(Boost 1.74 REQUIRED COMPONENTS mpi)
  nines_with_mpi(nines)
elseif(NINES_TESTS AND NOT NINES_SANITIZE AND NOT NINES_FUZZ)
  # Without NINES_MPI, the program `nines` is not linked with MPI. The tests of MPI use a second program, build/release/mpi/nines.
  find_package(MPI QUIET COMPONENTS CXX)
  find_package(Boost 1.74 QUIET OPTIONAL_COMPONENTS mpi)
  if(TARGET MPI::MPI_CXX AND TARGET Boost::mpi)
    add_executable(nines_mpi ${CMAKE_CURRENT_SOURCE_DIR}/main.cpp)
    target_link_libraries(nines_mpi PRIVATE sim_cli nines_options)
    set_target_properties(nines_mpi PROPERTIES OUTPUT_NAME nines RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/mpi)
    nines_with_mpi(nines_mpi)
    nines_quick(${least_optimized} nines_mpi)
  endif()
endif()
