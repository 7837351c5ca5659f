// What a Summary holds, as bytes, and two of them made one.
#include <algorithm>
#include <string>
#include <string_view>

#include "analysis/stats/legend.hpp"
#include "analysis/stats/summary.hpp"
#include "models/base/check.hpp"

namespace nines::analysis {
namespace {

void write_topic_sums(const std::vector<TopicSums>& topics, ByteWriter& out) {
  out.number(topics.size());
  for (const TopicSums& topic : topics) {
    out.text(topic.name);
    topic.down.write(out);
    topic.data_loss.write(out);
  }
}

void read_topic_sums(std::size_t count, ByteReader& in, std::vector<TopicSums>& topics) {
  topics.resize(count);
  for (TopicSums& topic : topics) {
    topic.name = in.text();
    topic.down.read(in);
    topic.data_loss.read(in);
  }
}

}  // namespace

void Summary::Client::merge(const Client& later) {
  down.merge(later.down);
  outages.merge(later.outages);
  episodes += later.episodes;
}

void Summary::Client::write(ByteWriter& out) const {
  down.write(out);
  out.number(episodes);
}

void Summary::Client::read(ByteReader& in) {
  down.read(in);
  episodes = in.number();
}

void Summary::Cluster::merge(const Cluster& later) {
  for (const auto& [name, sum] : event_sums) (this->*sum).merge(later.*sum);
  for (EventRatio Cluster::*ratio : event_ratios) (this->*ratio).merge(later.*ratio);
  failovers.merge(later.failovers);
  failover_episodes += later.failover_episodes;
  for (std::size_t m = 0; m < by_mode.size(); ++m) by_mode[m].merge(later.by_mode[m]);
  for (std::size_t m = 0; m < excess_by_mode.size(); ++m) excess_by_mode[m].merge(later.excess_by_mode[m]);
  by_replication.insert(by_replication.end(), later.by_replication.begin(), later.by_replication.end());
  for (std::size_t z = 0; z < clients.size(); ++z) clients[z].merge(later.clients[z]);
  lengths.merge(later.lengths);
  if (later.quorum_lengths.empty()) quorum_lengths.clear();
  for (std::size_t m = 0; m < quorum_lengths.size(); ++m) quorum_lengths[m].merge(later.quorum_lengths[m]);
  if (requests && later.requests) {
    requests->failed.merge(later.requests->failed);
    requests->excess.merge(later.requests->excess);
  } else {
    requests.reset();
  }
  if (request_details && later.request_details) {
    request_details->delayed.merge(later.request_details->delayed);
    for (const auto& [mode, sum] : later.request_details->failed_by_mode) request_details->failed_by_mode[mode].merge(sum);
  } else {
    request_details.reset();
  }
  if (failover_kinds && later.failover_kinds) {
    failover_kinds->unplanned.merge(later.failover_kinds->unplanned);
    failover_kinds->planned.merge(later.failover_kinds->planned);
  } else {
    failover_kinds.reset();
  }
  for (std::size_t b = 0; b < budgets.size(); ++b) budgets[b].merge(later.budgets[b]);
  if (!std::ranges::equal(topics, later.topics, {}, &TopicSums::name, &TopicSums::name)) topics.clear();
  for (std::size_t t = 0; t < topics.size(); ++t) {
    topics[t].down.merge(later.topics[t].down);
    topics[t].data_loss.merge(later.topics[t].data_loss);
  }
}

// Clients of different zones mostly see the same: each zone says what is new beside the one before.
void Summary::Cluster::write(ByteWriter& out) const {
  for (const auto& [name, sum] : event_sums) (this->*sum).write(out);
  for (EventRatio Cluster::*ratio : event_ratios) (this->*ratio).write(out);
  failovers.write(out);
  out.number(failover_episodes);
  for (const Weights& weights : by_mode) weights.write(out);
  for (const ExactSum& sum : excess_by_mode) sum.write(out);
  for (const double down_s : by_replication) out.real(down_s);
  std::string before;
  for (std::size_t z = 0; z < clients.size(); ++z) {
    clients[z].outages.write(out, z > 0 ? &clients[z - 1].outages : nullptr);
    ByteWriter client;
    clients[z].write(client);
    out.byte(client.bytes() == before ? 1 : 0);
    if (client.bytes() == before) continue;
    before = client.take();
    out.text(before);
  }
  lengths.write(out);
  for (const ErrorBudget& budget : budgets) budget.write(out);
  for (const CappedLengths& of_mode : quorum_lengths) of_mode.write(out);
  if (failover_kinds) {
    failover_kinds->unplanned.write(out);
    failover_kinds->planned.write(out);
  }
  if (!requests) return;
  requests->failed.write(out);
  requests->excess.write(out);
  if (!request_details) return;
  request_details->delayed.write(out);
  out.number(request_details->failed_by_mode.size());
  for (const auto& [mode, sum] : request_details->failed_by_mode) {
    out.text(mode);
    sum.write(out);
  }
}

// `by_replication` is as long as it is to be.
void Summary::Cluster::read(ByteReader& in, const Legend& legend) {
  for (const auto& [name, sum] : event_sums)
    if (std::count(legend.metrics.begin(), legend.metrics.end(), name) != 1) in.fail();
  quorum_lengths.clear();
  for (const std::string& metric : legend.metrics) {
    if (metric == requests_name || metric == request_details_name || metric == failover_kinds_name || metric == TopicSums::legend_name) continue;
    if (metric == lengths_name) {
      quorum_lengths.resize(legend.modes.size());
      continue;
    }
    const auto* known = std::find_if(std::begin(event_sums), std::end(event_sums), [&](const auto& one) { return one.first == metric; });
    EventSum unknown;
    (known == std::end(event_sums) ? unknown : this->*known->second).read(in);
  }
  by_mode.resize(legend.modes.size());
  excess_by_mode.resize(legend.modes.size());
  for (EventRatio Cluster::*ratio : event_ratios) (this->*ratio).read(in);
  failovers.read(in);
  failover_episodes = in.number();
  for (Weights& weights : by_mode) weights.read(in);
  for (ExactSum& sum : excess_by_mode) sum.read(in);
  for (double& down_s : by_replication) {
    down_s = in.real();
    if (!(down_s >= 0)) in.fail();
  }
  std::string_view client;
  for (std::size_t z = 0; z < clients.size(); ++z) {
    clients[z].outages.read(in, z > 0 ? &clients[z - 1].outages : nullptr);
    if (in.byte() == 0) client = in.text();
    ByteReader from(client);
    clients[z].read(from);
    if (!from.finished()) in.fail();
  }
  lengths.read(in);
  for (ErrorBudget& budget : budgets) budget.read(in);
  for (CappedLengths& of_mode : quorum_lengths) of_mode.read(in);
  failover_kinds.reset();
  if (std::count(legend.metrics.begin(), legend.metrics.end(), failover_kinds_name) > 0) {
    FailoverKinds& kinds = failover_kinds.emplace();
    kinds.unplanned.read(in);
    kinds.planned.read(in);
  }
  request_details.reset();
  if (std::count(legend.metrics.begin(), legend.metrics.end(), requests_name) == 0) return requests.reset();
  if (!requests) requests.emplace();
  requests->failed.read(in);
  requests->excess.read(in);
  if (std::ranges::count(legend.metrics, request_details_name) == 0) return;
  request_details = RequestDetails{};
  request_details->delayed.read(in);
  for (std::size_t left = in.count(2); left > 0; --left) request_details->failed_by_mode[std::string(in.text())].read(in);
}

void Summary::merge(const Summary& later) {
  SIM_CHECK(clusters_.size() == later.clusters_.size() && without_lengths(legend()) == without_lengths(later.legend()) &&
                reducer_.layout().zones.size() == later.reducer_.layout().zones.size(),
            "summaries that are merged are of one world");
  for (std::size_t c = 0; c < clusters_.size(); ++c) clusters_[c].merge(later.clusters_[c]);
  capabilities_.merge(later.capabilities_);
  procedures_.merge(later.procedures_);
  totals_.replications += later.totals_.replications;
  totals_.faults += later.totals_.faults;
  totals_.events += later.totals_.events;
  totals_.wakes += later.totals_.wakes;
  exposure_s_.merge(later.exposure_s_);
  years_.merge(later.years_);
  group_years_.merge(later.group_years_);
  calm_years_.merge(later.calm_years_);
  histories_.insert(histories_.end(), later.histories_.begin(), later.histories_.end());
  traces_.insert(traces_.end(), later.traces_.begin(), later.traces_.end());
}

void Summary::write(ByteWriter& out) const {
  out.number(clusters_.size());
  out.number(modes_.size());
  out.number(reducer_.layout().zones.size());
  out.number(totals_.replications);
  for (std::size_t r = 0; r < histories_.size(); ++r) {
    out.word(histories_[r]);
    out.word(traces_[r]);
  }
  for (const std::uint64_t count : {totals_.faults, totals_.events, totals_.wakes}) out.number(count);
  for (const ExactSum* sum : {&exposure_s_, &years_, &group_years_, &calm_years_}) sum->write(out);
  for (const Cluster& cluster : clusters_) cluster.write(out);
  capabilities_.write(out);
  procedures_.write(out);
  if (std::ranges::all_of(clusters_, [](const Cluster& cluster) { return cluster.topics.empty(); })) return;
  for (const Cluster& cluster : clusters_) write_topic_sums(cluster.topics, out);
}

Legend without_lengths(Legend legend) {
  std::erase(legend.metrics, Summary::lengths_name);
  std::erase(legend.metrics, Summary::requests_name);
  std::erase(legend.metrics, Summary::request_details_name);
  std::erase(legend.metrics, Summary::failover_kinds_name);
  std::erase(legend.metrics, TopicSums::legend_name);
  return legend;
}

Legend Summary::legend() const {
  Legend legend;
  for (const auto& [name, sum] : event_sums) legend.metrics.emplace_back(name);
  if (!clusters_.empty() && !clusters_.front().quorum_lengths.empty()) legend.metrics.emplace_back(lengths_name);
  if (!clusters_.empty() && clusters_.front().requests) legend.metrics.emplace_back(requests_name);
  if (!clusters_.empty() && clusters_.front().failover_kinds) legend.metrics.emplace_back(failover_kinds_name);
  if (!clusters_.empty() && clusters_.front().request_details) legend.metrics.emplace_back(request_details_name);
  if (std::ranges::any_of(clusters_, [](const Cluster& cluster) { return !cluster.topics.empty(); }))
    legend.metrics.emplace_back(TopicSums::legend_name);
  legend.modes = modes_;
  capabilities_.describe(legend);
  procedures_.describe(legend);
  return legend;
}

void Summary::read(ByteReader& in) { read(in, legend()); }

void Summary::read(ByteReader& in, const Legend& legend) {
  std::vector<double> means_s;
  for (const std::string& mode : legend.modes) {
    const auto index = static_cast<std::size_t>(std::find(modes_.begin(), modes_.end(), mode) - modes_.begin());
    means_s.push_back(index < modes_.size() ? mode_mean_s_[index] : longest_s_);
  }
  mode_mean_s_ = std::move(means_s);
  modes_ = legend.modes;

  const bool same = in.number() == clusters_.size() && in.number() == modes_.size() && in.number() == reducer_.layout().zones.size();
  if (!same) in.fail();
  const std::size_t replications = in.count(2 * sizeof(std::uint64_t));
  totals_.replications = replications;
  histories_.assign(replications, 0);
  traces_.assign(replications, 0);
  for (std::size_t r = 0; r < replications; ++r) {
    histories_[r] = in.word();
    traces_[r] = in.word();
  }
  for (std::uint64_t* count : {&totals_.faults, &totals_.events, &totals_.wakes}) *count = in.number();
  for (ExactSum* sum : {&exposure_s_, &years_, &group_years_, &calm_years_}) sum->read(in);
  for (Cluster& cluster : clusters_) {
    cluster.by_replication.assign(replications, 0);
    cluster.read(in, legend);
  }
  capabilities_.read(in, legend);
  procedures_.read(in, legend);
  const bool has_topics = std::ranges::count(legend.metrics, TopicSums::legend_name) > 0;
  for (Cluster& cluster : clusters_) read_topic_sums(has_topics ? in.count(2) : 0, in, cluster.topics);
}

}  // namespace nines::analysis
