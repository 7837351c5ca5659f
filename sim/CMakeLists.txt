nines_library(sim/base tl::expected Boost::headers)
# The compilers of conda do not search the system's headers, and must not get the other libraries from there. So a link offers Random123 alone.
if(NOT RANDOM123_INCLUDE_DIR IN_LIST CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES)
  file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/include)
  file(CREATE_LINK ${RANDOM123_INCLUDE_DIR}/Random123 ${CMAKE_CURRENT_BINARY_DIR}/include/Random123 SYMBOLIC)
  target_include_directories(sim_base SYSTEM PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/include)
endif()
nines_library(sim/kernel sim_base)
# Checks that cost time on the hottest paths (see sim/kernel/key.hpp).
if(NINES_SANITIZE OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  target_compile_definitions(sim_kernel PUBLIC NINES_DEBUG_CHECKS)
endif()
