# Writes OUT: the VERSION, and a digest of the sources and catalogues that the program is made of, so that two builds of one version are told apart.
file(GLOB_RECURSE sources RELATIVE ${ROOT} ${ROOT}/sim/*.[ch]pp ${ROOT}/models/*.[ch]pp ${ROOT}/analysis/*.[ch]pp ${ROOT}/scenarios/*.[ch]pp
     ${ROOT}/scenarios/catalog/*.yaml ${ROOT}/scenarios/catalog/*.csv)
list(SORT sources)
set(all "")
foreach(source ${sources})
  file(SHA256 ${ROOT}/${source} digest)
  string(APPEND all "${source} ${digest}\n")
endforeach()
string(SHA256 digest "${all}")
string(SUBSTRING ${digest} 0 16 digest)
file(WRITE ${OUT} "#include \"sim/cli/version.hpp\"
namespace nines::scenarios {
const char* program_version() { return \"${VERSION}\"; }
const char* program_sources() { return \"${digest}\"; }
}
")
