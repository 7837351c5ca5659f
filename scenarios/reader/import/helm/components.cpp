#include "scenarios/reader/import/helm/components.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/import/size_texts.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {
namespace {

std::vector<std::string> entries_of(const ImportedComponent& component) {
  std::vector<std::string> entries;
  const auto add = [&](const char* key, const std::string& value) { entries.push_back(key + (": " + value)); };
  if (!component.kind.empty()) add("kind", component.kind);
  if (component.replicas > 0) add("replicas", std::to_string(component.replicas));
  if (!component.runs.empty()) add("runs", component.runs);
  if (!component.pool.empty()) add("nodePool", component.pool);
  std::string resources = component.cpu > 0 ? "cpu: " + number_text(component.cpu) : "";
  if (!component.requests.empty()) resources += (resources.empty() ? "" : ", ") + component.requests.text();
  if (!resources.empty()) add("resources", '{' + resources + '}');
  return entries;
}

std::string value_of(const ImportedComponent& component) {
  if (!component.on) return "off";
  const std::vector<std::string> entries = entries_of(component);
  return entries.empty() ? "on" : fmt::format("{{{}}}", fmt::join(entries, ", "));
}

void write_size(const std::string& key, const Said<std::optional<double>>& size, std::string (*text)(double), Page& page) {
  if (size.value) page.line(key + ": " + text(*size.value), size.how, size.place);
}

// Each value that causes an alarm gets its own line, and so its own place in the user's files.
void write_in_lines(const ImportedComponent& component, const std::string& indent, Page& page) {
  page.line(indent + component.name + ':', component.how, component.place);
  for (const std::string& entry : entries_of(component))
    if (!component.oversized || !entry.starts_with("resources")) page.line(fmt::format("{}  {}", indent, entry), {}, component.place);
  if (const Said<bool>& lacks = component.lacks_volumes; lacks.value) page.line(indent + "  persistent: false", lacks.how, lacks.place);
  if (const Said<bool>& lacks = component.lacks_replicas; lacks.value) page.line(indent + "  replicated: false", lacks.how, lacks.place);
  if (const Said<bool>& lacks = component.lacks_inbound; lacks.value) page.line(indent + "  inbound: false", lacks.how, lacks.place);
  if (!component.oversized) return;
  const ImportedContainer& container = *component.oversized;
  page.line(indent + "  resources:");
  write_size(indent + "    cpu", container.cpu_limit, cores_text, page);
  write_size(indent + "    memory", container.memory_limit, size_text, page);
  if (container.memory_limit.value) write_size(indent + "    heap", container.heap, size_text, page);
  if (container.cpu_request.value || container.memory_request.value) page.line(indent + "    requests:");
  write_size(indent + "      cpu", container.cpu_request, cores_text, page);
  write_size(indent + "      memory", container.memory_request, size_text, page);
}

void write(const Deployment& deployment, Belongs belongs, const std::string& indent, Page& page) {
  const auto is_here = [&](const ImportedComponent& component) { return component.belongs == belongs; };
  if (std::none_of(deployment.components.begin(), deployment.components.end(), is_here)) return;
  page.line(indent + "components:");
  for (const auto& component : deployment.components) {
    if (!is_here(component)) continue;
    if (component.on && (component.oversized || component.lacks_volumes.value || component.lacks_replicas.value || component.lacks_inbound.value))
      write_in_lines(component, indent + "  ", page);
    else
      page.line(indent + "  " + component.name + ": " + value_of(component), component.how, component.place);
  }
}

}  // namespace

void write_components(const Deployment& deployment, Page& page) { write(deployment, Belongs::cluster, "  ", page); }

void write_management(const Deployment& deployment, Page& page) {
  const auto manages = [](const ImportedComponent& component) { return component.belongs == Belongs::management && component.on; };
  if (std::none_of(deployment.components.begin(), deployment.components.end(), manages)) return;
  page.line("management:");
  const std::string& last = deployment.pools.back().name;
  page.line("  nodePool: " + (last == "storage" ? deployment.pools.front().name : last),
            last == "programs" ? "the nodes that the values select" : assumed("the files do not say where they run"));
  page.line("  manages: [cluster]");
  if (!deployment.management_identity.value.empty())
    page.line("  identity: " + deployment.management_identity.value, deployment.management_identity.how, deployment.management_identity.place);
  write(deployment, Belongs::management, "  ", page);
}

}  // namespace nines::scenarios
