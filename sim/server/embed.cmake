# Joins page/ and token_page/ into one text each, and writes them and their content security policies as a .cpp file.
# cmake -D ROOT=<the source tree> -D OUT=<file.cpp> -P embed.cmake
include(${ROOT}/sim/server/join.cmake)

join_page(${ROOT}/sim/server/token_page)
set(token_html "${html}")
set(token_sources "script-src '${script_hash}'; style-src '${style_hash}'")

join_workbench(server.js)
file(WRITE ${OUT} "// Written by sim/server/embed.cmake.
#include \"sim/server/response.hpp\"

// The page is longer than the 65,536 characters that every compiler must accept.
#pragma GCC diagnostic ignored \"-Woverlength-strings\"

namespace nines::scenarios::serve {

std::string_view page_html() { return R\"page--(${html})page--\"; }

std::string_view page_policy() { return \"${policy}; script-src${scripts}; connect-src 'self'\"; }

std::string_view token_page_html() { return R\"page--(${token_html})page--\"; }

std::string_view token_page_policy() { return \"default-src 'none'; ${token_sources}; img-src data:; base-uri 'none'; form-action 'none'\"; }

}  // namespace nines::scenarios::serve
")
