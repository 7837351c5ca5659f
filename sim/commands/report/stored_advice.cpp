#include "sim/commands/report/stored_advice.hpp"

#include <nlohmann/json.hpp>

#include "sim/commands/report/answer_parts.hpp"
#include "sim/commands/report/paper_json.hpp"

namespace nines::scenarios {

std::string stored_text(const StoredAdvice& advice) {
  nlohmann::ordered_json all{{"cluster", advice.cluster}, {"peak_per_s", advice.peak_per_s}};
  if (advice.answer) all["answer"] = nlohmann::ordered_json::parse(answer_json(*advice.answer));
  if (advice.paper) all["paper"] = nlohmann::ordered_json::parse(paper_json(*advice.paper));
  return all.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

StoredAdvice read_advice(const std::string& text) {
  try {
    const auto all = nlohmann::json::parse(text);
    return {.answer = answer_from(all.at("answer").dump()),
            .cluster = all.at("cluster").get<std::string>(),
            .peak_per_s = all.at("peak_per_s").get<double>(),
            .paper = all.contains("paper") ? std::make_shared<const Paper>(paper_from(all.at("paper").dump())) : nullptr};
  } catch (const nlohmann::json::exception&) {
    return {};
  }
}

}  // namespace nines::scenarios
