#include "sim/cli/summary.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "analysis/report/gate.hpp"
#include "sim/cli/log.hpp"

namespace nines::scenarios {

bool write_summary(const std::string& markdown) {
  const char* path = std::getenv("GITHUB_STEP_SUMMARY");
  if (path == nullptr || path[0] == '\0') return true;
  std::error_code none;
  const auto size = std::filesystem::file_size(path, none);
  const std::size_t taken = none ? 0 : static_cast<std::size_t>(size);  // A step of a workflow may write several summaries.
  const std::size_t room = taken < analysis::most_of_a_summary ? analysis::most_of_a_summary - taken : 0;
  std::ofstream file(path, std::ios::app | std::ios::binary);
  file << analysis::shortened((taken > 0 ? "\n" : "") + markdown, room);
  file.close();
  if (file) return true;
  log_error(std::string("cannot write the summary of the workflow step to ") + path);
  return false;
}

std::vector<analysis::Gate> with_workspace_paths(std::vector<analysis::Gate> gates) {
  const char* top = std::getenv("GITHUB_WORKSPACE");
  if (top == nullptr) top = std::getenv("CI_PROJECT_DIR");
  if (top == nullptr || top[0] == '\0') return gates;
  std::error_code ignored;
  for (analysis::Gate& gate : gates) {
    if (!std::filesystem::is_regular_file(gate.place.file, ignored)) continue;
    const std::filesystem::path inside = std::filesystem::relative(gate.place.file, top, ignored);
    if (!inside.empty() && *inside.begin() != "..") gate.place.file = inside.string();
  }
  return gates;
}

}  // namespace nines::scenarios
