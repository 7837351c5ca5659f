#include "scenarios/reader/import/kubernetes/containers.hpp"

#include <algorithm>
#include <cmath>
#include <sstream>
#include <string_view>

#include <fmt/format.h>

#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/translate/platform_rules.hpp"

namespace nines::scenarios {
namespace {

using SaidNumber = Said<std::optional<double>>;

// A later one overrides an earlier one. The JVM reads the first two and the last itself; start scripts put the others on its command line.
// Those that end in HEAP_SIZE hold only a size, as in Bitnami's images.
constexpr std::string_view heap_variables[] = {
    "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "ELASTICSEARCH_HEAP_SIZE", "OPENSEARCH_HEAP_SIZE", "JAVA_OPTS_KC_HEAP",    "KAFKA_HEAP_OPTS",
    "JAVA_OPTS",         "JAVA_OPTS_APPEND", "OPTIMIZE_JAVA_OPTS",      "ES_JAVA_OPTS",         "OPENSEARCH_JAVA_OPTS", "KAFKA_OPTS",
    "_JAVA_OPTIONS"};

// "12g" is 12 x 1024^3 bytes, in either case.
std::optional<double> java_bytes(std::string_view text) {
  const std::size_t power = text.empty() ? std::string_view::npos : std::string_view("kmgt").find(lowered(text).back());
  if (power != std::string_view::npos) text.remove_suffix(1);
  const auto number = read_whole(text);
  if (!number || *number <= 0) return std::nullopt;
  const double bytes = std::ldexp(static_cast<double>(*number), power == std::string_view::npos ? 0 : 10 * static_cast<int>(power + 1));
  return bytes <= 1e15 ? std::optional(bytes) : std::nullopt;
}

struct HeapOptions {
  SaidNumber most, least, percentage;

  void read(std::string_view word, const Said<std::string>& from) {
    const auto take = [&](std::string_view option, SaidNumber& out) {
      if (!word.starts_with(option)) return;
      const std::string_view text = word.substr(option.size());
      const auto number = &out == &percentage ? read_number(text) : java_bytes(text);
      if (number && *number > 0 && (&out != &percentage || *number <= 1000)) out = {number, from.how, from.place, from.is_given};
    };
    take("-Xmx", most);
    take("-XX:MaxHeapSize=", most);
    take("-Xms", least);
    take("-XX:InitialHeapSize=", least);
    take("-XX:MaxRAMPercentage=", percentage);
  }
};

bool exceeds_limit(const SaidNumber& request, const SaidNumber& limit) {
  return is_request_too_large(request.value.value_or(0), limit.value.value_or(0));
}

}  // namespace

void JavaOptions::set(const std::string& variable, const Node* value, const std::string& label) {
  if (value == nullptr || std::find(std::begin(heap_variables), std::end(heap_variables), variable) == std::end(heap_variables)) return;
  // Kubernetes replaces $(NAME) by the earlier value of that variable.
  if (value->text.find("$(" + variable + ')') == std::string::npos)
    std::erase_if(variables_, [&](const Variable& one) { return one.name == variable; });
  const std::string how = value->is_default ? "the chart's " + label : origin_of(*value, label);
  variables_.push_back({variable, {value->text, how, value->place, !value->is_default}});
}

void JavaOptions::add(const std::vector<Node>& variables, const std::string& from) {
  for (const Node& variable : variables) {
    const std::string name = text_below(variable, {"name"});
    set(name, variable.find("value"), from.empty() ? name : fmt::format("{} {}", from, name));
  }
}

SaidNumber JavaOptions::heap(const std::optional<double>& memory_limit) const {
  HeapOptions options;
  for (const std::string_view name : heap_variables)
    for (const Variable& variable : variables_) {
      // A heap size has a unit. A bare number is something else, and may be a secret.
      if (variable.name != name || (name.ends_with("HEAP_SIZE") && read_whole(variable.value.value))) continue;
      std::istringstream words((name.ends_with("HEAP_SIZE") ? "-Xmx" : "") + variable.value.value);
      for (std::string word; words >> word;) {
        std::erase_if(word, [](char c) { return c == '"' || c == '\''; });
        options.read(word, variable.value);
      }
    }
  SaidNumber heap = options.most;
  if (!heap.value && options.percentage.value && memory_limit) {
    heap = options.percentage;
    heap.value = std::floor(*memory_limit * *options.percentage.value / 100);
  }
  return options.least.value > heap.value ? options.least : heap;
}

ImportedContainer read_container_sizes(Asked asked, const std::string& path, const JavaOptions& java) {
  ImportedContainer container;
  asked.quantity(path + ".limits.cpu", 0.001, 1024, "", container.cpu_limit);
  asked.quantity(path + ".limits.memory", 1, 1e15, "", container.memory_limit);
  asked.quantity(path + ".requests.cpu", 0, 1024, "", container.cpu_request);
  asked.quantity(path + ".requests.memory", 0, 1e15, "", container.memory_request);
  // Kubernetes rounds up to thousandths of a core, and to bytes.
  for (SaidNumber* cpu : {&container.cpu_limit, &container.cpu_request})
    if (cpu->value) cpu->value = std::ceil(*cpu->value * 1000 - 1e-6) / 1000;
  for (SaidNumber* memory : {&container.memory_limit, &container.memory_request})
    if (memory->value) memory->value = std::round(*memory->value);
  container.heap = java.heap(container.memory_limit.value);
  return container;
}

void check_container(const ImportedContainer& container, ImportedComponent& component) {
  if (component.oversized) return;
  if (exceeds_limit(container.cpu_request, container.cpu_limit) || exceeds_limit(container.memory_request, container.memory_limit) ||
      is_heap_too_large(container.heap.value.value_or(0), container.memory_limit.value.value_or(0)))
    component.oversized = container;
}

void take_broker_container(const ImportedContainer& container, Deployment& deployment) {
  if (const auto& limit = container.memory_limit.value)
    deployment.memory = std::fmod(*limit, 0x1p20) == 0 ? mebibytes(*limit) : fmt::format("{:.0f}B", *limit);
  deployment.memory_place = container.memory_limit.place;
  if (container.memory_limit.value) deployment.heap_bytes = container.heap;
  // A scenario lowers the default request to the limit. The chart does not, so a low limit alone is a common mistake.
  const auto keep = [&](const SaidNumber& request, const SaidNumber& limit, std::optional<double>& out) {
    if (!exceeds_limit(request, limit)) return;
    out = request.value;
    if (request.is_given) deployment.requests_place = request.place;
  };
  keep(container.memory_request, container.memory_limit, deployment.requests.memory_bytes);
  keep(container.cpu_request, container.cpu_limit, deployment.requests.cpu);
  if (container.heap.value && !container.memory_limit.value)
    deployment.unread.push_back({"the Java heap", fmt::format("{}", *container.heap.value), container.heap.place, {}, Bearing::small});
}

}  // namespace nines::scenarios
