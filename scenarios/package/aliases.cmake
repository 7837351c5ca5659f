# The names by which the manual links programs to the two headers of scenarios/api. This file defines them for projects that include nines with
# FetchContent or add_subdirectory. ninesConfig.cmake defines them for those that use an installed package.
set(NINES_ALIASES api analysis run world)
foreach(name ${NINES_ALIASES})
  add_library(nines::${name} ALIAS sim_api)
endforeach()
