#include "analysis/report/page.hpp"

#include <algorithm>

#include "models/base/check.hpp"

namespace nines::analysis {

std::string page(std::string_view name, std::string_view json) {
  constexpr std::string_view data = R"(<script type="application/json" id="data">)";
  const auto found = std::find_if(pages().begin(), pages().end(), [&](const Page& one) { return one.name == name; });
  SIM_CHECK(found != pages().end(), "there is no such page");
  const std::size_t at = found->html.find(data);
  SIM_CHECK(at != std::string_view::npos, "the page has no place for data");
  std::string text(found->html.substr(0, at + data.size()));
  text.reserve(found->html.size() + json.size() + json.size() / 64);
  for (const char character : json) {
    if (character == '<')
      text += "\\u003c";
    else
      text += character;
  }
  return text.append(found->html.substr(at + data.size()));
}

}  // namespace nines::analysis
