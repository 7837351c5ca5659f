# nines_debian_headers(FOLDER [HEADER...]) offers Debian's header libraries, and further headers, to a compiler with another C library. FOLDER gets links
# to them, because that compiler must not see the rest of /usr/include.
function(nines_debian_headers folder)
  file(MAKE_DIRECTORY ${folder})
  foreach(header boost eigen3/Eigen eigen3/unsupported fast_float fmt nlohmann spdlog tl ${ARGN})
    cmake_path(GET header FILENAME name)
    file(CREATE_LINK /usr/include/${header} ${folder}/${name} SYMBOLIC)
  endforeach()
  include_directories(SYSTEM ${folder})
  add_compile_definitions(FMT_HEADER_ONLY SPDLOG_FMT_EXTERNAL)
  foreach(target Boost::headers Eigen3::Eigen FastFloat::fast_float fmt::fmt nlohmann_json::nlohmann_json spdlog::spdlog tl::expected)
    add_library(${target} INTERFACE IMPORTED)
  endforeach()
endfunction()
