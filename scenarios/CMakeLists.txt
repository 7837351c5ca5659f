nines_library(scenarios/reader/text models_cost yaml-cpp nlohmann_json::nlohmann_json fmt::fmt)
nines_library(scenarios/reader/logs scenarios_reader_text analysis_stats)
nines_library(scenarios/reader/catalog scenarios_reader_text models_world analysis_report models_platform)
nines_library(scenarios/reader/schema scenarios_reader_catalog scenarios_reader_logs analysis_load)
nines_library(scenarios/reader/translate scenarios_reader_schema analysis_exact)
nines_library(scenarios/reader/import scenarios_reader_translate pugixml::pugixml)
nines_quick(-O1 scenarios_reader_text scenarios_reader_logs scenarios_reader_catalog scenarios_reader_schema scenarios_reader_translate)
nines_quick(-Og scenarios_reader_import)

# The program contains the built-in scenarios and the catalogues.
file(GLOB_RECURSE embedded CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/library/*.yaml ${CMAKE_CURRENT_SOURCE_DIR}/catalog/*.yaml
     ${CMAKE_CURRENT_SOURCE_DIR}/catalog/*.csv)
set(embedded_code ${CMAKE_CURRENT_BINARY_DIR}/embedded.cpp)
add_custom_command(
  OUTPUT ${embedded_code}
  COMMAND ${CMAKE_COMMAND} -D ROOT=${CMAKE_CURRENT_SOURCE_DIR} -D OUT=${embedded_code} -P ${CMAKE_CURRENT_SOURCE_DIR}/reader/schema/embed.cmake
  DEPENDS ${embedded} ${CMAKE_CURRENT_SOURCE_DIR}/reader/schema/embed.cmake
  COMMENT "Embedding library and catalogues"
  VERBATIM)
file(GLOB_RECURSE catalogs CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/catalog ${CMAKE_CURRENT_SOURCE_DIR}/catalog/*.yaml)
set(packed_code ${CMAKE_CURRENT_BINARY_DIR}/packed_catalogs.cpp)
add_executable(nines_pack_catalogs reader/text/main.cpp)
target_link_libraries(nines_pack_catalogs PRIVATE scenarios_reader_text nines_options)
nines_quick(${least_optimized} nines_pack_catalogs)
add_custom_command(
  OUTPUT ${packed_code}
  COMMAND nines_pack_catalogs ${packed_code} ${catalogs}
  DEPENDS nines_pack_catalogs ${embedded}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/catalog
  COMMENT "Parsing the catalogues"
  VERBATIM)
nines_generated(scenarios_reader_schema ${embedded_code} ${packed_code})
set(embedded ${embedded} PARENT_SCOPE)   # The digest of the program covers these files.
