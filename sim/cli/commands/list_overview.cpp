#include "sim/cli/commands/list_overview.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

struct Starter {
  std::string_view name, what;
};
constexpr std::array<Starter, 10> starters{{{"camunda-three-zones", "Camunda 8 with three brokers in three zones"},
                                            {"camunda-eks", "Camunda 8 on EKS, with OpenSearch and Keycloak"},
                                            {"camunda-two-regions-failover", "Camunda 8 in two regions, with failover"},
                                            {"camunda-bare-metal", "Camunda 8 on three on-premises servers"},
                                            {"etcd-three-zones", "etcd with three members in three zones"},
                                            {"kafka-three-zones", "Kafka with three brokers and three replicas"},
                                            {"nats-three-zones", "NATS JetStream with three servers"},
                                            {"rabbitmq-three-zones", "RabbitMQ quorum queues on three nodes"},
                                            {"redpanda-three-zones", "Redpanda with three brokers"},
                                            {"consul-redundancy-zones", "Consul with three voters and three standbys"}}};

std::size_t starter_rank(const std::vector<std::string>& row) {
  const auto found = std::find_if(starters.begin(), starters.end(), [&](const Starter& one) { return one.name == row[1]; });
  return static_cast<std::size_t>(found - starters.begin());
}

std::string starters_text(std::size_t columns) {
  std::string out = "Scenarios to start from:\n";
  for (const Starter& one : starters) out += fmt::format("  {:<30}{}\n", one.name, one.what);
  return out + '\n' + analysis::wrapped("Run one with 'nines run NAME', or copy it with 'nines init NAME -o mine.yaml'.", "", columns);
}

}  // namespace

void put_starters_first(ListRows& rows) {
  std::stable_sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return starter_rank(a) < starter_rank(b); });
}

std::string starter_list(const ListRows& rows, std::size_t columns) {
  const auto is_other = [](const auto& row) { return row.front() == "scenarios" && starter_rank(row) == starters.size(); };
  const std::string more = fmt::format("'nines list --full' shows {} more scenarios and the other built-in files.", std::ranges::count_if(rows, is_other));
  return starters_text(columns) + analysis::wrapped(more, "", columns);
}

std::string list_overview(const ListRows& rows, std::size_t columns) {
  std::string out = starters_text(columns);
  for (auto row = rows.begin(); row != rows.end();) {
    const std::string& kind = row->front();
    std::vector<std::string> names;
    for (; row != rows.end() && row->front() == kind; ++row)
      if (starter_rank(*row) == starters.size()) names.push_back((*row)[1]);
    out += fmt::format("\n{}{} (details: nines list {}):\n", kind == "scenarios" ? "More " : "", kind == "scenarios" ? kind : analysis::capitalized(kind), kind);
    out += analysis::wrapped(fmt::format("{}", fmt::join(names, ", ")), "  ", columns);
  }
  return out;
}

}  // namespace nines::scenarios
