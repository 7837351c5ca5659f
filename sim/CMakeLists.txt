nines_library(sim/base tl::expected Boost::headers)
target_include_directories(sim_base SYSTEM PRIVATE ${RANDOM123_INCLUDE_DIR})
nines_library(sim/kernel sim_base)
# Checks that cost time on the hottest paths (see sim/kernel/key.hpp).
if(NINES_SANITIZE OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  target_compile_definitions(sim_kernel PUBLIC NINES_DEBUG_CHECKS)
endif()
