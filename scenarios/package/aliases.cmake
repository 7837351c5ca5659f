# The names by which the manual links programs to the two headers of scenarios/api. This file defines them for projects that include nines with
# FetchContent or add_subdirectory. ninesConfig.cmake defines them for those that use an installed package.
set(NINES_ALIASES "")
foreach(name api analysis run world)
  add_library(nines::${name} ALIAS sim_api)
  string(APPEND NINES_ALIASES "  add_library(nines::${name} ALIAS nines::sim_api)\n")
endforeach()
