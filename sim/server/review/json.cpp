#include "sim/server/review/json.hpp"

#include <array>

#include <nlohmann/json.hpp>

#include "sim/server/json_text.hpp"

namespace nines::scenarios::serve::review {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(OwnKey, role, resource, key, value, file, line, topic, note)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Edit, at, to)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(OtherChange, words, at)

namespace {

constexpr std::array kinds_of_files{"other", "helm", "strimzi", "kafka"};
constexpr std::array kinds_of_harm{"obstacle", "lost_data", "outage", "warning"};

nlohmann::json step_object(const NextStep& step) {
  return {
      {"what", step.what},       {"gains", step.gains},
      {"price", step.price},     {"doubt", step.doubt},
      {"changes", step.changes}, {"change", {{"field", step.change.field}, {"value", step.change.value}}}};
}

}  // namespace

std::string json_of(const NextStep& step) { return json_text(step_object(step)); }

std::string json_of(const std::vector<Finding>& findings) {
  nlohmann::json all = nlohmann::json::array();
  for (const Finding& one : findings)
    all.push_back({{"subject", one.subject},
                   {"harm", kinds_of_harm.at(static_cast<std::size_t>(one.harm))},
                   {"title", one.title},
                   {"sentences", one.sentences},
                   {"keys", one.keys},
                   {"fix", one.fix ? step_object(*one.fix) : nlohmann::json()}});
  return json_text(all);
}

std::string json_of(const OwnFiles& own) {
  return json_text(nlohmann::json{{"kind", kinds_of_files.at(static_cast<std::size_t>(own.kind))},
                                  {"scenario", own.scenario},
                                  {"cluster", own.cluster},
                                  {"keys", own.keys}});
}

Result<OwnFiles> own_files_in(const std::string& json) {
  try {
    const auto all = nlohmann::json::parse(json);
    OwnFiles own{.scenario = all.at("scenario").get<std::string>(),
                 .cluster = all.at("cluster").get<std::string>(),
                 .keys = all.at("keys").get<std::vector<OwnKey>>()};
    for (std::size_t i = 0; i < kinds_of_files.size(); ++i)
      if (all.at("kind") == kinds_of_files.at(i)) own.kind = static_cast<OwnFiles::Kind>(i);
    return own;
  } catch (const nlohmann::json::exception&) {
    return fail(Place{}, "the record of your files is damaged. Paste them again");
  }
}

std::string json_of(const Edits& edits, OwnFiles::Kind kind) {
  return json_text(nlohmann::json{{"kind", kinds_of_files.at(static_cast<std::size_t>(kind))},
                                  {"edits", edits.edits},
                                  {"others", edits.others}});
}

}  // namespace nines::scenarios::serve::review
