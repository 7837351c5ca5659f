nines_library(scenarios/parallel Boost::headers Threads::Threads)
nines_library(scenarios/text models_cost yaml-cpp nlohmann_json::nlohmann_json fmt::fmt)
nines_library(scenarios/catalog scenarios_text models_world analysis_report models_platform)
nines_library(scenarios/schema scenarios_catalog analysis_load)

# The program contains the built-in scenarios and the catalogues.
file(GLOB_RECURSE embedded CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/library/*.yaml ${CMAKE_CURRENT_SOURCE_DIR}/catalog/*.yaml
     ${CMAKE_CURRENT_SOURCE_DIR}/catalog/*.csv)
set(embedded_code ${CMAKE_CURRENT_BINARY_DIR}/embedded.cpp)
add_custom_command(
  OUTPUT ${embedded_code}
  COMMAND ${CMAKE_COMMAND} -D ROOT=${CMAKE_CURRENT_SOURCE_DIR} -D OUT=${embedded_code} -P ${CMAKE_CURRENT_SOURCE_DIR}/run/embed.cmake
  DEPENDS ${embedded} ${CMAKE_CURRENT_SOURCE_DIR}/run/embed.cmake
  COMMENT "Embedding library and catalogues"
  VERBATIM)
file(GLOB_RECURSE catalogs CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/catalog ${CMAKE_CURRENT_SOURCE_DIR}/catalog/*.yaml)
set(packed_code ${CMAKE_CURRENT_BINARY_DIR}/packed_catalogs.cpp)
add_executable(nines_pack_catalogs text/main.cpp)
target_link_libraries(nines_pack_catalogs PRIVATE scenarios_text nines_options)
add_custom_command(
  OUTPUT ${packed_code}
  COMMAND nines_pack_catalogs ${packed_code} ${catalogs}
  DEPENDS nines_pack_catalogs ${embedded}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/catalog
  COMMENT "Parsing the catalogues"
  VERBATIM)
nines_library(scenarios/run scenarios_schema analysis_choose analysis_load analysis_report analysis_why analysis_rare scenarios_parallel spdlog::spdlog)
nines_generated(scenarios_run ${embedded_code} ${packed_code})

# Random tests of the Raft core: `nines fuzz`.
nines_library(scenarios/fuzz models_raft scenarios_parallel)

nines_library(scenarios/explain scenarios_run)
nines_library(scenarios/incident scenarios_run)
nines_library(scenarios/import scenarios_run pugixml::pugixml)
nines_library(scenarios/compare scenarios_run scenarios_import)
nines_library(scenarios/sweep scenarios_compare scenarios_explain analysis_export)
nines_library(scenarios/advise scenarios_sweep)
nines_library(scenarios/report scenarios_advise scenarios_incident)
nines_library(scenarios/api scenarios_advise scenarios_import)
nines_quick(-O1 scenarios_text scenarios_catalog scenarios_schema scenarios_run)
nines_quick(-Og scenarios_explain scenarios_incident scenarios_import scenarios_compare scenarios_sweep scenarios_advise scenarios_report)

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
file(GLOB served_parts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/serve/*page/* ${report_pages}/*/*.html ${report_pages}/*/*.css ${report_pages}/*/*.js
     ${report_pages}/*/*.mjs)
if(EMSCRIPTEN)
  include(web/page.cmake)
  return()
endif()
set(served_code ${CMAKE_CURRENT_BINARY_DIR}/served_page.cpp)
add_custom_command(
  OUTPUT ${served_code}
  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D OUT=${served_code} -P ${CMAKE_CURRENT_SOURCE_DIR}/serve/embed.cmake
  DEPENDS ${served_parts} ${CMAKE_CURRENT_SOURCE_DIR}/serve/embed.cmake serve/join.cmake ${report_pages}/join.cmake
  COMMENT "Embedding the page of nines serve"
  VERBATIM)

# The command line is a library, so that tests can call it. Only main() is in a file of its own. The server is compiled in the same batch, because
# both read the same headers: that halves what it adds to the build.
file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/cli/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/serve/*.cpp)
list(FILTER cli_sources EXCLUDE REGEX "cli/main\\.cpp$")
add_library(scenarios_cli STATIC)
nines_generated(scenarios_cli ${digest_code} ${served_code})
nines_sources(scenarios_cli BATCH 96 ${cli_sources})
target_link_libraries(scenarios_cli PUBLIC scenarios_report scenarios_advise scenarios_incident scenarios_import scenarios_fuzz Boost::program_options spdlog::spdlog PRIVATE nines_options)
nines_quick(${least_optimized} scenarios_api scenarios_cli nines_pack_catalogs)

add_executable(nines ${CMAKE_CURRENT_SOURCE_DIR}/cli/main.cpp)
target_link_libraries(nines PRIVATE scenarios_cli nines_options)
nines_fast_first(nines)
set_target_properties(nines PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

# Only programs are linked with MPI, not the libraries, so projects that use nines as a library do not need MPI. The first rank writes all results, so
# the serial HDF5 library is enough.
function(nines_with_mpi program)
  target_sources(${program} PRIVATE ${PROJECT_SOURCE_DIR}/scenarios/sweep/mpi_crew.cpp)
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
    add_executable(nines_mpi ${CMAKE_CURRENT_SOURCE_DIR}/cli/main.cpp)
    target_link_libraries(nines_mpi PRIVATE scenarios_cli nines_options)
    set_target_properties(nines_mpi PROPERTIES OUTPUT_NAME nines RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/mpi)
    nines_with_mpi(nines_mpi)
    nines_quick(${least_optimized} nines_mpi)
  endif()
endif()
