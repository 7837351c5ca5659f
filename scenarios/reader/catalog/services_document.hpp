// A service catalogue as its file is written: the components that a product runs in addition to the brokers, and the capabilities of its users.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/catalog/catalog_document.hpp"
#include "scenarios/reader/catalog/services.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

// The components that something needs: "connectors", {any: [a, b]}, {atLeast: 2, of: [a, b, c]} or {component: secondaryStorage, after: 4h}. A list
// means all of its elements.
struct NeedText {
  using Value = Need;
  static bool read(const Node& node, Need& out, Context& context);
  static std::string schema(Definitions& definitions);
};

template <>
struct Words<Runs> {
  using enum Runs;
  static constexpr std::pair<const char*, Runs> words[] = {{"brokers", brokers}, {"process", process}, {"external", external}};
};
template <>
struct Words<Enough> {
  using enum Enough;
  static constexpr std::pair<const char*, Enough> words[] = {{"one", one}, {"majority", majority}, {"all", all}};
};

struct RequestsDocument {
  Written<double> cpu;
  Written<std::int64_t> memory;
};
template <>
struct Table<RequestsDocument> {
  static const char* name() { return "requests"; }
  static Fields<RequestsDocument> fields();
};
void apply(const RequestsDocument& written, Resources& resources);  // Changes only what is written.

struct ComponentEntry {
  Written<std::string> name;
  Written<Runs> runs;
  Written<int> replicas;
  Written<Enough> needed;
  Written<bool> single, stateless, management, optional;
  Written<Need> needs;
  Written<std::string> managed_as, loss, source;
  RequestsDocument requests{};
  std::vector<Written<std::string>> start_needs{};
  Written<bool> stops_in_updates{};
};
struct CapabilityEntry {
  Written<std::string> name;
  Written<bool> management;
  Written<Need> needs;
  Written<std::string> source;
};
struct ServicesDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  std::vector<Written<std::string>> profiles;
  std::vector<ComponentEntry> components;
  std::vector<CapabilityEntry> capabilities;
  RequestsDocument broker_requests{};
};

template <>
struct Table<ServicesDocument> {
  static const char* name();
  static Fields<ServicesDocument> fields();
};

// `needs` may name components and, with `partition_words`, partitions. Components that need each other in a circle are an error.
ServiceCatalog to_services(const ServicesDocument& document, Context& context);

}  // namespace nines::scenarios
