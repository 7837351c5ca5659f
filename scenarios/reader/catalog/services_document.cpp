#include "scenarios/reader/catalog/services_document.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "models/services/services.hpp"

namespace nines::scenarios {

namespace {

constexpr int deepest_services = 8;

bool read_need(const Node& node, Need& out, Context& context, int depth);

bool read_needs(const Node& list, std::vector<Need>& out, Context& context, int depth) {
  if (list.kind != Node::Kind::list || list.items.empty()) return context.error(list.place, "expected a list of components");
  bool good = true;
  for (const Node& item : list.items) good = read_need(item, out.emplace_back(), context, depth + 1) && good;
  return good;
}

bool read_need(const Node& node, Need& out, Context& context, int depth) {
  out.place = node.place;
  if (depth > deepest_services) return context.error(node.place, "this condition is nested too deeply");
  if (node.kind == Node::Kind::scalar) return Name::read(node, out.name, context);
  if (node.kind == Node::Kind::list) {
    if (!read_needs(node, out.parts, context, depth)) return false;
    out.at_least = static_cast<int>(out.parts.size());
    return true;
  }
  if (node.kind != Node::Kind::map)
    return context.error(node.place, "expected a component, or {any: [...]}, {atLeast: 2, of: [...]} or {component, after}");
  if (const Node* any = node.find("any")) {
    out.at_least = 1;
    return check_map(node, {"any"}, context) && read_needs(*any, out.parts, context, depth);
  }
  if (const Node* least = node.find("atLeast")) {
    const Node* of = node.find("of");
    if (of == nullptr) return context.error(node.place, "'of' is missing. It must list the components that 'atLeast' counts");
    if (!check_map(node, {"atLeast", "of"}, context) || !read_needs(*of, out.parts, context, depth)) return false;
    if (!Integer<1, 1000>::read(*least, out.at_least, context)) return false;
    return static_cast<std::size_t>(out.at_least) <= out.parts.size() ||
           context.error(least->place, "'atLeast' is " + std::to_string(out.at_least) + ", but 'of' lists only " + std::to_string(out.parts.size()));
  }
  const Node* component = node.find("component");
  if (component == nullptr) return context.error(node.place, "expected {any: [...]}, {atLeast: 2, of: [...]} or {component, after}");
  if (!check_map(node, {"component", "after", "atStart"}, context) || !Name::read(*component, out.name, context)) return false;
  if (const Node* after = node.find("after"); after != nullptr && !PositiveTime::read(*after, out.after, context)) return false;
  if (const Node* start = node.find("atStart"); start != nullptr && !Flag::read(*start, out.at_start, context)) return false;
  return true;
}

}  // namespace

bool NeedText::read(const Node& node, Need& out, Context& context) {
  const Context::OneValue whole(context, node, true);
  return read_need(node, out, context, 0);
}

std::string NeedText::schema(Definitions& definitions) {
  if (!definitions.contains("need")) {
    const std::string list = list_schema(reference("need"), 1);
    definitions["need"] =
        any_of({Name::schema(definitions), list, object_schema({{"any", list}}, {"any"}),
                object_schema({{"atLeast", Integer<1, 1000>::schema(definitions)}, {"of", list}}, {"atLeast", "of"}),
                object_schema({{"component", Name::schema(definitions)}, {"after", PositiveTime::schema(definitions)}, {"atStart", Flag::schema(definitions)}},
                              {"component"})});
  }
  return reference("need");
}

Fields<RequestsDocument> Table<RequestsDocument>::fields() {
  static constexpr Field<RequestsDocument> all[]{
      optional_field<Real<0, 1'024'000>, &RequestsDocument::cpu>("cpu", "The amount of CPU in cores, such as 0.5."),
      optional_field<Bytes, &RequestsDocument::memory>("memory", "The amount of memory, such as 2Gi."),
  };
  return all;
}

void apply(const RequestsDocument& written, Resources& resources) {
  if (written.cpu.ok) resources.cpu = *written.cpu;
  if (written.memory.ok) resources.memory_bytes = *written.memory;
}

template <>
struct Table<ComponentEntry> {
  static const char* name() { return "componentEntry"; }
  static Fields<ComponentEntry> fields() {
    using E = ComponentEntry;
    static constexpr Field<E> all[]{
        required<Enum<Runs>, &E::runs>("runs", "Where the component runs: inside the brokers, in its own processes, or as an external service."),
        field<Integer<1, 1000>, &E::replicas>("replicas", "1", "one process", "The number of processes, unless the scenario gives another one."),
        field<Enum<Enough>, &E::needed>("needed", "one", "each of them can serve all users", "How many of the processes must run."),
        field<Flag, &E::single>("single", "false", "it may have replicas", "Only one process may be active. A scenario with more is rejected."),
        field<Flag, &E::stateless>("stateless", "false", "it has data of its own",
                                   "The component has no data of its own, so that a platform can restart it on another node."),
        field<Flag, &E::management>("management", "false", "it is a cluster's", "The component belongs to the management cluster."),
        field<Flag, &E::optional>("optional", "false", "it is always there", "The component exists only if the scenario names it."),
        optional_field<NeedText, &E::needs>("needs", "The components that this one needs to work."),
        optional_field<List<Sited<Name>, 1>, &E::start_needs>("startNeeds", "A restarted process is not ready until these components work."),
        optional_field<Flag, &E::stops_in_updates>("stopsInUpdates", "An update stops each process for as long as a broker. Default: false."),
        optional_field<Name, &E::managed_as>(
            "managedAs", "The component of the management cluster that can replace this one. Default: the component with the same name."),
        optional_field<Object<RequestsDocument>, &E::requests>("requests", "What each pod requests on Kubernetes. Default: nothing."),
        required<Text, &E::loss>("loss", "What users notice when the component is lost, in one sentence."),
        required<Text, &E::source>("source", "The source of these values, or the word 'assumption'."),
    };
    return all;
  }
};

template <>
struct Table<CapabilityEntry> {
  static const char* name() { return "capabilityEntry"; }
  static Fields<CapabilityEntry> fields() {
    using E = CapabilityEntry;
    static constexpr Field<E> all[]{
        field<Flag, &E::management>("management", "false", "it is a cluster's", "The capability belongs to the management cluster."),
        required<NeedText, &E::needs>("needs", "What must work: components, and 'partition', 'some-partition' or 'every-partition'."),
        required<Text, &E::source>("source", "The source of these values, or the word 'assumption'."),
    };
    return all;
  }
};

const char* Table<ServicesDocument>::name() { return "servicesCatalog"; }

Fields<ServicesDocument> Table<ServicesDocument>::fields() {
  using D = ServicesDocument;
  static constexpr Field<D> all[]{
      required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of the file format."),
      required<Name, &D::kind>("kind", "The kind of the file: Services."),
      required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
      required<List<Sited<Name>, 1>, &D::profiles>("profiles", "The profiles whose clusters have these components."),
      optional_field<Object<RequestsDocument>, &D::broker_requests>("brokerRequests", "What a broker's pod requests. Default: nothing."),
      required<Named<Object<ComponentEntry>>, &D::components>("components", "The components in addition to the brokers, by name."),
      required<Named<Object<CapabilityEntry>>, &D::capabilities>("capabilities", "What users can do, by name."),
  };
  return all;
}

namespace {

void check_names(const Need& need, const std::vector<std::string>& known, Context& context) {
  if (!need.name.empty() && std::find(known.begin(), known.end(), need.name) == known.end())
    context.error(need.place, "no component is called '" + need.name + "'" + did_you_mean(need.name, known));
  for (const Need& part : need.parts) check_names(part, known, context);
}

services::Expression over(const Need& need, const std::map<std::string, std::uint32_t>& numbers) {
  if (need.parts.empty()) {
    const auto found = numbers.find(need.name);
    return found == numbers.end() || need.at_start ? services::all_of({}) : services::component(found->second);
  }
  std::vector<services::Expression> parts;
  for (const Need& part : need.parts) parts.push_back(over(part, numbers));
  return services::all_of(std::move(parts));
}

}  // namespace

ServiceCatalog to_services(const ServicesDocument& document, Context& context) {
  ServiceCatalog catalog{.name = *document.metadata.name, .profiles = {}, .components = {}, .capabilities = {}};
  apply(document.broker_requests, catalog.broker_request);
  for (const auto& profile : document.profiles) catalog.profiles.push_back(*profile);
  std::vector<std::string> known{std::begin(partition_words), std::end(partition_words)};
  std::map<std::string, std::uint32_t> numbers;
  for (const auto& entry : document.components) {
    numbers[*entry.name] = static_cast<std::uint32_t>(numbers.size());
    known.push_back(*entry.name);
  }
  std::vector<services::Component> graph;
  for (const auto& entry : document.components) {
    if (entry.needs.ok) check_names(*entry.needs, known, context);
    if (*entry.single && *entry.replicas > 1)
      context.error(entry.replicas.place, "'" + *entry.name + "' has 'single: true', so it cannot have more than one replica");
    catalog.components.push_back({.name = *entry.name,
                                  .runs = *entry.runs,
                                  .replicas = *entry.replicas,
                                  .needed = *entry.needed,
                                  .single = *entry.single,
                                  .stateless = *entry.stateless,
                                  .management = *entry.management,
                                  .optional = *entry.optional,
                                  .managed_as = entry.managed_as.ok ? *entry.managed_as : *entry.name,
                                  .needs = entry.needs.ok ? *entry.needs : Need{},
                                  .loss = *entry.loss,
                                  .source = *entry.source});
    apply(entry.requests, catalog.components.back().request);
    graph.push_back({.name = *entry.name, .needs = over(catalog.components.back().needs, numbers)});
    catalog.components.back().stops_in_updates = *entry.stops_in_updates;
    for (const Written<std::string>& name : entry.start_needs) {
      const Need need{.name = *name, .place = name.place};
      check_names(need, {known.begin() + std::ssize(partition_words), known.end()}, context);
      catalog.components.back().start_needs.push_back(*name);
      graph.back().start_needs.parts.push_back(over(need, numbers));
    }
  }
  if (const auto order = services::in_order_of_need(graph); !order) context.error(document.metadata.name.place, order.error().front().what);
  for (const auto& entry : document.capabilities) {
    check_names(*entry.needs, known, context);
    catalog.capabilities.push_back({.name = *entry.name, .management = *entry.management, .needs = *entry.needs, .source = *entry.source});
  }
  return catalog;
}

}  // namespace nines::scenarios
