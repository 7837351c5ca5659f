// Collects the settings of a Camunda broker from files, environment variables and options of Java, and ranks them as Spring Boot does.
// broker_table.hpp says what they mean for a scenario.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

struct BrokerProperty {
  enum class Source : std::uint8_t { chart, file, variable, java_option, json, argument };  // A later one overrides an earlier one.
  Source source = Source::file;
  std::string name;  // As written: "CAMUNDA_CLUSTER_SIZE", "camunda.cluster.partition-count". Elements of lists are "zones.0.name".
  std::string value;
  Place place;
  std::string label;       // The name with the section that holds it: "orchestration.env CAMUNDA_CLUSTER_SIZE".
  std::string how;         // "values.yaml:12 orchestration.env CAMUNDA_CLUSTER_SIZE"
  std::string obstacle{};  // Why the value is unknown or may not apply; empty if it is known.
  std::string profiles{};  // The Spring profiles that activate its document, such as "prod,test"; empty if it always applies.
};

// A name in lower case and without separators, so that all spellings of a setting are equal.
std::string flat_name(std::string_view name);

class BrokerProperties {
 public:
  // With the user's `files`, a setting inside a block of text gets its own line. Without them, every text of several lines is taken for
  // a block, unless its column is 0. A text at line 0 is a whole file. The files must outlive this object.
  explicit BrokerProperties(std::span<const SourceFile> files = {}) : files_(files) {}

  // An application.yaml as a map, or a text with YAML documents or with lines of the form name=value. `from` names it in messages, and may be empty.
  void add_file(const Node& settings, const std::string& from);
  // A list of {name, value} as in Kubernetes, a list of NAME=VALUE, or a map. Options of Java and SPRING_APPLICATION_JSON among them are read too.
  void add_variables(const Node& variables, const std::string& from);
  void add_java_options(const Node& text, const std::string& from);
  void add_arguments(const Node& command, const std::string& from);  // Takes the words --name=value of a text or of a list of texts.
  void add(BrokerProperty property) { all_.push_back(std::move(property)); }

  // The properties with placeholders such as ${NAME:default} replaced, in rising order of precedence. Empty values are left out.
  std::vector<BrokerProperty> ranked() const;
  std::optional<BrokerProperty> find(std::string_view name) const;  // The one of this name that takes effect, in any spelling.

 private:
  void add_value(BrokerProperty::Source source, const std::string& name, const Node& value, const std::string& from);
  void add_tree(BrokerProperty::Source source, const Node& node, const std::string& name, const std::string& from);
  void add_text(BrokerProperty::Source source, const Node& text, const std::string& from);
  void add_lines(const Node& text, const Place& block, const std::string& from);
  void add_variable(const std::string& name, const Node& value, const std::string& from);
  Place block_of(const Node& text);

  std::span<const SourceFile> files_;
  int blocks_ = 0;
  std::vector<BrokerProperty> all_;
};

}  // namespace nines::scenarios
