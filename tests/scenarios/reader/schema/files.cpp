#include "tests/scenarios/reader/schema/files.hpp"

#include <fstream>
#include <sstream>

#include "sim/run/source/source.hpp"
#include "tests/support/source_path.hpp"

namespace nines::scenarios {

namespace fs = std::filesystem;

fs::path source_tree() { return source_path(""); }

std::string text_of(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  std::stringstream text;
  text << in.rdbuf();
  return text.str();
}

const Catalogs& catalogs() { return embedded_catalogs(); }

std::string three_zones(const std::string& more) {
  return "apiVersion: nines/v1\n"
         "kind: Scenario\n"
         "metadata: {name: three-zones}\n"
         "topology:\n"
         "  regions: [{name: us-east-1, zones: [a, b, c]}]\n"
         "  nodePools: {brokers: {zones: us-east-1/*, nodes: 3}}\n"
         "cluster:\n"
         "  profile: zeebe-8.9\n"
         "  brokers: 3\n"
         "  partitions: 3\n"
         "  replication: 3\n"
         "  load: {appends: 10/s, size: 1KiB}\n" +
         more;
}

std::string lines(const Errors& errors) {
  std::string out;
  for (const auto& error : errors) out += std::to_string(error.place.line) + ':' + std::to_string(error.place.column) + ": " + error.what + '\n';
  return out;
}

}  // namespace nines::scenarios
