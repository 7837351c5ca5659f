// Reads the limits, the requests and the Java heap of a container, from Helm values and from pods alike.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"

namespace nines::scenarios {

// The environment variables that size the heap of a JVM.
class JavaOptions {
 public:
  void set(const std::string& variable, const Node* value, const std::string& label);  // Replaces an earlier value. `value` may be null.
  void add(const std::vector<Node>& variables, const std::string& from);               // Each is {name, value}.
  // The largest heap in bytes. Absent if no option sets it, or only as a share of a limit that is absent.
  Said<std::optional<double>> heap(const std::optional<double>& memory_limit) const;

 private:
  struct Variable {
    std::string name;
    Said<std::string> value;
  };
  std::vector<Variable> variables_;
};

// `path` leads to the map with `limits` and `requests`. Values that are no quantities are left out: charts also take templates there.
ImportedContainer read_container_sizes(Asked asked, const std::string& path, const JavaOptions& java);

// Keeps the first container of a component that cannot work. The sizes of the others change no answer.
void check_container(const ImportedContainer& container, ImportedComponent& component);

// Sets the brokers' memory limit and heap, and their requests if they exceed a limit. Call it after read_requests().
void take_broker_container(const ImportedContainer& container, Deployment& deployment);

}  // namespace nines::scenarios
