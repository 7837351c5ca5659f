# Joins every page below this folder into one text with its content security policy, and writes the texts as a .cpp file.
# cmake -D PAGES=<this folder> -D OUT=<file.cpp> -P embed.cmake
include(${PAGES}/join.cmake)

file(GLOB pages ${PAGES}/*/index.html)
list(SORT pages)
set(entries "")
foreach(page ${pages})
  get_filename_component(folder ${page} DIRECTORY)
  get_filename_component(name ${folder} NAME)
  join_page(${folder})
  set(policy "default-src 'none'; script-src '${script_hash}'; style-src '${style_hash}'; base-uri 'none'; form-action 'none'")
  string(REPLACE "<meta charset=\"utf-8\">\n" "<meta charset=\"utf-8\">\n<meta http-equiv=\"Content-Security-Policy\" content=\"${policy}\">\n" html "${html}")
  string(APPEND entries "    {\"${name}\", R\"page--(${html})page--\"},\n")
endforeach()
file(WRITE ${OUT} "// Written by analysis/report/page/embed.cmake.
#include \"analysis/report/page.hpp\"

// A page may be longer than the 65,536 characters that every compiler must accept.
#pragma GCC diagnostic ignored \"-Woverlength-strings\"

namespace nines::analysis {

const std::vector<Page>& pages() {
  static const std::vector<Page> all = {\n${entries}  };
  return all;
}

}  // namespace nines::analysis
")
