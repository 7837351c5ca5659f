# Joins every page below this folder into one text, and writes the texts as a .cpp file.
# cmake -D PAGES=<this folder> -D OUT=<file.cpp> -P embed.cmake
#
# A page is a folder with an index.html. Its style sheets become one <style>, its scripts one <script>, and the content security policy allows
# exactly these two by their hashes. sample.js is left out: it has the data that the page shows during development.

# The SHA-256 hash of a text in base64, as a content security policy writes it. Three hexadecimal digits make two digits of base64.
function(hash_of text out)
  set(digits "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/")
  string(SHA256 hex "${text}")
  set(base64 "")
  foreach(at RANGE 0 62 3)
    string(SUBSTRING "${hex}" ${at} 3 three)
    math(EXPR first "0x${three} >> 6")
    math(EXPR second "0x${three} & 63")
    string(SUBSTRING "${digits}" ${first} 1 first)
    string(SUBSTRING "${digits}" ${second} 1 second)
    string(APPEND base64 "${first}${second}")
  endforeach()
  string(SUBSTRING "${hex}" 63 1 last)
  math(EXPR last "0x${last} << 2")
  string(SUBSTRING "${digits}" ${last} 1 last)
  set(${out} "sha256-${base64}${last}=" PARENT_SCOPE)
endfunction()

# Removes the elements that `pattern` matches from `html`, and appends the files that they name to `joined`.
macro(take pattern)
  set(joined "\n")
  string(REGEX MATCHALL "${pattern}" elements "${html}")
  foreach(element ${elements})
    string(REPLACE "${element}" "" html "${html}")
    string(REGEX MATCH "(href|src)=\"([^\"]+)\"" ignored "${element}")
    if(NOT CMAKE_MATCH_2 STREQUAL "sample.js")
      file(READ ${folder}/${CMAKE_MATCH_2} text)
      string(APPEND joined "${text}")
    endif()
  endforeach()
endmacro()

file(GLOB pages ${PAGES}/*/index.html)
list(SORT pages)
set(entries "")
foreach(page ${pages})
  get_filename_component(folder ${page} DIRECTORY)
  get_filename_component(name ${folder} NAME)
  file(READ ${page} html)
  take("<link rel=\"stylesheet\" href=\"[^\"]+\">\n")
  set(style "${joined}")
  take("<script src=\"[^\"]+\"></script>\n")
  set(script "${joined}")
  hash_of("${style}" style_hash)
  hash_of("${script}" script_hash)
  set(policy "default-src 'none'; script-src '${script_hash}'; style-src '${style_hash}'; base-uri 'none'; form-action 'none'")
  string(REPLACE "<meta charset=\"utf-8\">\n" "<meta charset=\"utf-8\">\n<meta http-equiv=\"Content-Security-Policy\" content=\"${policy}\">\n" html "${html}")
  string(REPLACE "</head>" "<style>${style}</style>\n</head>" html "${html}")
  string(REPLACE "</body>" "<script>${script}</script>\n</body>" html "${html}")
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
