# Provides the libraries for `release.sh program`, which compiles with conda-forge's g++ for glibc 2.28. NINES_TOOLCHAIN is that environment.
#
# All C++ code is linked statically, because manylinux_2_28 allows no symbol of a libstdc++ after GCC 8, not even of a packed one. The libraries are
# Debian's, with which nines is tested. Only HDF5 and yaml-cpp come from conda-forge: Debian's builds of them need a newer glibc.

include(${CMAKE_CURRENT_LIST_DIR}/debian_headers.cmake)
nines_debian_headers(${CMAKE_BINARY_DIR}/debian pugiconfig.hpp pugixml.hpp Random123 utf8proc.h)
set(UTF8PROC_INCLUDE_DIR ${CMAKE_BINARY_DIR}/debian CACHE PATH "")
set(UTF8PROC_LIBRARY /usr/lib/x86_64-linux-gnu/libutf8proc.a CACHE FILEPATH "")
set(RANDOM123_INCLUDE_DIR ${CMAKE_BINARY_DIR}/debian CACHE PATH "")
include_directories(SYSTEM ${NINES_TOOLCHAIN}/include)
add_link_options(-static-libstdc++ -static-libgcc -pthread)

foreach(target Boost::program_options pugixml::pugixml yaml-cpp)
  add_library(${target} INTERFACE IMPORTED)
endforeach()
target_link_libraries(Boost::program_options INTERFACE /usr/lib/x86_64-linux-gnu/libboost_program_options.a)
target_link_libraries(pugixml::pugixml INTERFACE /usr/lib/x86_64-linux-gnu/libpugixml.a)
target_link_libraries(yaml-cpp INTERFACE ${NINES_TOOLCHAIN}/lib/libyaml-cpp.a)
set(HDF5_C_LIBRARIES ${NINES_TOOLCHAIN}/lib/libhdf5.so)
set(HDF5_C_HL_LIBRARIES ${NINES_TOOLCHAIN}/lib/libhdf5_hl.so)

macro(nines_provide method package)
  if("${package}" MATCHES "^(Boost|Eigen3|FastFloat|fmt|HDF5|nlohmann_json|pugixml|spdlog|tl-expected|yaml-cpp)$")
    set(${package}_FOUND TRUE)
  endif()
endmacro()
cmake_language(SET_DEPENDENCY_PROVIDER nines_provide SUPPORTED_METHODS FIND_PACKAGE)
