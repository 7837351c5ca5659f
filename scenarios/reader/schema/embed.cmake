# Writes a .cpp file that holds every YAML file below scenarios/library and scenarios/catalog, and every CSV file of the latter, as text.
# cmake -D ROOT=<scenarios> -D OUT=<file.cpp> -P embed.cmake
file(GLOB_RECURSE files RELATIVE ${ROOT} ${ROOT}/library/*.yaml ${ROOT}/catalog/*.yaml ${ROOT}/catalog/*.csv)
list(SORT files)
set(entries "")
foreach(file ${files})
  file(READ ${ROOT}/${file} text)
  string(APPEND entries "    {\"${file}\", R\"yaml--(${text})yaml--\"},\n")
endforeach()
set(code "// Written by scenarios/reader/schema/embed.cmake.
#include \"scenarios/reader/schema/resources.hpp\"

namespace nines::scenarios {

const std::vector<Resource>& resources() {
  static const std::vector<Resource> all = {\n${entries}  };
  return all;
}

}  // namespace nines::scenarios
")
file(WRITE ${OUT} "${code}")
