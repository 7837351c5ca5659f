// Where the data of a deployment live: all that decides which volumes or which service its pods find. The import finds it, and the gate compares it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/schema/detail/undisclosed.hpp"

namespace nines::scenarios {

enum class StorePart : std::uint8_t {
  product,
  address,         // Where the programs read the secondary storage.
  export_address,  // Where the exporters write.
  prefix,
  name_space,
  volumes,
  storage_class,
  cluster,       // The Kubernetes cluster that a deployment tool installs into.
  machines,      // The Kubernetes cluster that eksctl creates.
  bound_volume,  // What the claims are bound to.
  folder,        // Inside of the volume.
  node_name,     // For a product that keeps its data under that name.
  mode,          // For a product that keeps the data of a single server apart from those of a cluster.
  export_prefix
};

// The value of one part for one workload or exporter. Its texts may be secrets, except `shown`.
struct StoreName {
  std::string name;
  Place place{};
  std::string alias{};  // Another form of the name. Two names also agree if they have the same alias.
  // How the files give the name, as by an address or by a context. Different names in different terms may still mean the same thing.
  std::string terms{};
  std::string shown{};  // The name for messages, if it is one that may be printed.
};

struct StoreIdentity {
  struct Names {
    std::vector<Undisclosed> all;  // One for each workload or exporter.
    Place place;
    std::vector<Undisclosed> aliases{};  // One for each element of `all`. It is the name itself if that has no alias.
    Undisclosed terms{""};               // Of the last name.
    std::vector<std::string> shown{};    // One for each element of `all`; it may be empty.
  };
  std::map<StorePart, Names> parts;  // A part is absent if the files do not say it.

  // A field of a StatefulSet that Kubernetes refuses to change. volumeClaimTemplates has one value for each template, without its size.
  struct FixedField {
    std::vector<Undisclosed> values;
    Place place;
  };
  std::map<std::pair<std::string, std::string>, FixedField> fixed_fields{};  // By the workload and the name of the field.
  StoreName release{};                                                       // Of a search engine, if the files name it. It may be printed.

  void add(StorePart part, const StoreName& one) {
    Names& names = parts[part];
    names.all.emplace_back(one.name);
    names.aliases.emplace_back(one.alias.empty() ? one.name : '~' + one.alias);
    names.terms = Undisclosed(one.terms);
    names.shown.push_back(one.shown);
    if (one.place.line > 0) names.place = one.place;
  }
  void add(StorePart part, std::string name, const Place& place) { add(part, {std::move(name), place}); }
};

struct Stores {
  StoreIdentity brokers, secondary;
};

}  // namespace nines::scenarios
