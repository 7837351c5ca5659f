nines_library(analysis/stats models_world Eigen3::Eigen Boost::headers nlohmann_json::nlohmann_json)
nines_library(analysis/exact analysis_stats models_world Eigen3::Eigen Boost::headers)
nines_library(analysis/load analysis_stats models_workload Eigen3::Eigen Boost::headers)
nines_library(analysis/rare analysis_exact)
nines_library(analysis/why analysis_exact analysis_rare analysis_stats)
nines_library(analysis/export analysis_stats nines::hdf5 nlohmann_json::nlohmann_json)
nines_library(analysis/report analysis_stats analysis_choose models_workload nlohmann_json::nlohmann_json fmt::fmt)
nines_library(analysis/choose models_base)

# The program contains the pages that show answers in a browser.
set(pages ${CMAKE_CURRENT_SOURCE_DIR}/report/page)
file(GLOB page_parts CONFIGURE_DEPENDS ${pages}/*/*.html ${pages}/*/*.css ${pages}/*/*.js ${pages}/*/*.mjs)
set(pages_code ${CMAKE_CURRENT_BINARY_DIR}/pages.cpp)
add_custom_command(
  OUTPUT ${pages_code}
  COMMAND ${CMAKE_COMMAND} -D PAGES=${pages} -D OUT=${pages_code} -P ${pages}/embed.cmake
  DEPENDS ${page_parts} ${pages}/embed.cmake ${pages}/join.cmake
  COMMENT "Embedding the pages"
  VERBATIM)
nines_generated(analysis_report ${pages_code})

nines_quick(-Og analysis_export analysis_report analysis_why)
