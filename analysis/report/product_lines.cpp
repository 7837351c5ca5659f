#include "analysis/report/product_lines.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "analysis/report/words.hpp"

namespace nines::analysis {
namespace {

const char* grounds_said(Grounds grounds) {
  switch (grounds) {
    case Grounds::assumed: return "assumed, not measured";
    case Grounds::published: return "based on published tests";
    case Grounds::measured: return "measured";
    case Grounds::unknown: break;
  }
  return "of unknown origin (the profile does not say)";
}

}  // namespace

std::string ProductWords::brokers(std::size_t number) const { return number_of(number, broker.c_str(), (broker + 's').c_str()); }

std::string ProductWords::partitions(std::size_t number) const { return number_of(number, partition.c_str(), (partition + 's').c_str()); }

std::string ProductWords::say(std::string_view text) const {
  std::string words(text);
  for (const auto& [mark, noun] : {std::pair<std::string_view, std::string_view>{"{broker}", broker}, {"{partition}", partition}})
    for (std::size_t at = words.find(mark); at != std::string::npos; at = words.find(mark, at + noun.size())) words.replace(at, mark.size(), noun);
  return words;
}

const char* key_of(Grounds grounds) {
  switch (grounds) {
    case Grounds::assumed: return "assumed";
    case Grounds::published: return "published";
    case Grounds::measured: return "measured";
    case Grounds::unknown: break;
  }
  return "unknown";
}

std::string groups_said(const Subject::Cluster& cluster) {
  const bool is_all = cluster.is_one_group && cluster.partitions == 1 && cluster.copies + cluster.learners == cluster.brokers;
  const bool are_alike = cluster.learners == 0 && cluster.witnesses == 0;
  if (is_all && are_alike) return {};
  const std::string groups = is_all ? "" : cluster.words.partitions(cluster.partitions) + ", ";
  if (const std::optional<InSyncFacts>& facts = cluster.in_sync) {
    const std::string writes = facts->waits_for_all ? ", min. ISR " + std::to_string(facts->min_replicas) : ", acks=1";
    if (facts->weakest.empty()) return groups + number_of(cluster.copies, "replica", "replicas") + writes;
    return cluster.words.partitions(cluster.partitions) + "; weakest: " + facts->weakest + ", " + number_of(facts->replicas, "replica", "replicas") + writes;
  }
  if (are_alike) return groups + number_of(cluster.copies, "replica", "replicas");
  std::vector<std::string> members{number_of(cluster.copies - cluster.witnesses, "voter", "voters")};
  if (cluster.witnesses > 0) members.push_back(number_of(cluster.witnesses, "witness", "witnesses"));
  if (cluster.learners > 0) members.push_back(number_of(cluster.learners, "learner", "learners"));
  return groups + listed(members);
}

std::string scope_said(std::span<const ProductWords> products) {
  std::vector<std::string> scopes;
  for (const ProductWords& words : products)
    if (!words.scope.empty() && std::find(scopes.begin(), scopes.end(), words.scope) == scopes.end()) scopes.push_back(words.scope);
  return scopes.empty() ? "" : " (" + listed(scopes) + ')';
}

AnswerLine evidence_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Evidence", .words = {}};
  if (!figures.cluster.evidence) return line;
  const auto [elections, capacity] = *figures.cluster.evidence;
  line.words = elections == capacity ? std::string("election times and capacity are ") + grounds_said(capacity)
                                     : std::string("election times are ") + grounds_said(elections) + ". The capacity is " + grounds_said(capacity);
  return line;
}

AnswerLine standby_line(const ClusterFigures& figures) { return {"Standby", figures.cluster.standby}; }

AnswerLine power_loss_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Power loss", .words = {}};
  if (!figures.cluster.unsynced) return line;
  const UnsyncedWrites& risk = *figures.cluster.unsynced;
  line.words = "up to " + exact_time_said(risk.seconds) + " of acknowledged data is lost if " + (risk.needs_all ? "all" : "a majority of the") +
               " replicas lose power";
  if (risk.per_year > 0) line.words += ". This happens about " + once_in(risk.per_year);
  const char* const purpose = ". To avoid this data loss, ";
  line.words += (risk.remedy.fact.empty() ? as_hint(purpose) : purpose) + risk.remedy;
  if (!risk.needs_all) line.mark = AnswerLine::Mark::bad;
  return line;
}

AnswerLine in_sync_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "In-sync set", .words = {}};
  if (!figures.cluster.in_sync) return line;
  const InSyncFacts& facts = *figures.cluster.in_sync;
  line.words = std::string(facts.waits_for_all ? "a crash of any replica" : "a leader's crash") + " stalls writes for " + time_said(facts.stall_s) +
               ". Producers retry for up to " + exact_time_said(facts.deadline_s) +
               (facts.deadline_s > facts.stall_s ? ", so they see a delay but no error" : "");
  constexpr double buffer_bytes = 32 * 0x1p20;  // Kafka's ProducerConfig, buffer.memory.
  if (figures.cluster.demand_per_s * figures.cluster.command_bytes * facts.stall_s > buffer_bytes)
    line.words +=
        ". A Java producer that sends over " + carried_said(1 / facts.stall_s, buffer_bytes) + " fills its buffer during a stall and then blocks";
  line.words += ". The ISRs are managed by " + number_of(facts.controllers, "KRaft controller", "KRaft controllers") +
                (facts.are_controllers_apart ? " on separate machines" : " on the brokers' machines");
  return line;
}

AnswerLine update_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Updates", .words = {}};
  if (const double wait_s = figures.cluster.assumed_readiness_s; wait_s > 0)
    line.words = "each broker is assumed to be ready " + time_said(wait_s) + " after it has joined" +
                 as_hint(". To change this, set cluster.start.readyAfter");
  return line;
}

AnswerLine unsealing_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Unsealing", .words = {}};
  if (!figures.cluster.unsealing) return line;
  const auto [planned_s, unplanned_s, wait_s] = *figures.cluster.unsealing;
  line.words = "by hand: " + time_said(unplanned_s) + " after a crash" + (wait_s > 0 ? ", plus " + time_said(wait_s) + " until working hours" : "") +
               ", " + time_said(planned_s) + " after planned work (assumed)";
  line.words += as_hint(". If you use auto-unseal, set 'cluster.unseal: auto'");
  return line;
}

}  // namespace nines::analysis
