#include "scenarios/reader/text/context.hpp"

#include <tuple>

namespace nines::scenarios {

bool Context::error(const Place& place, std::string what) {
  if (!is_full())
    errors.push_back({place, std::move(what)});
  else
    ++more_;
  return false;
}

void Context::explain(const Node& node, std::string value) {
  if (!explains(path_)) return;
  if (node.is_default) return explain_default(path_, std::move(value), default_source);
  explanations.push_back({path_, std::move(value), node.place.line > 0 ? node.place.file + ':' + std::to_string(node.place.line) : node.place.file, node.place});
}

void Context::explain_default(std::string_view path, std::string value, std::string source) {
  if (only == nullptr || explains(path)) explanations.push_back({std::string(path), std::move(value), std::move(source), Place{}});
}

Errors Context::finish() {
  std::stable_sort(errors.begin(), errors.end(), [](const Error& a, const Error& b) {
    return std::tie(a.place.file, a.place.line, a.place.column) < std::tie(b.place.file, b.place.line, b.place.column);
  });
  if (more_ > 0) errors.push_back({Place{errors.front().place.file, 0, 0}, "and " + std::to_string(more_) + " more errors"});
  return std::move(errors);
}

}  // namespace nines::scenarios
