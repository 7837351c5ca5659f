#include "sim/commands/incident/film.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include "analysis/report/product_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/film_cut.hpp"
#include "sim/commands/incident/film_of_record.hpp"
#include "sim/commands/incident/film_states.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/incident/incident_causes.hpp"
#include "sim/commands/incident/incident_members.hpp"
#include "sim/commands/incident/incident_outages.hpp"
#include "sim/commands/incident/incident_people.hpp"
#include "sim/commands/incident/incident_starts.hpp"
#include "sim/commands/incident/step_words.hpp"

namespace nines::scenarios {
namespace {

using BrokerChangeKind = world::BrokerChange::What;

constexpr std::size_t most_messages = 60'000;

// Some brokers or partitions as the subject of a sentence.
struct FilmSubject {
  std::vector<std::string> numbers;
  std::string name{};  // "broker 0", "partitions 1 and 3", "all partitions"

  bool empty() const { return numbers.empty(); }
  std::string with_verb(const char* one, const char* several) const { return analysis::capitalized(name) + (numbers.size() == 1 ? one : several); }
};

class Cutter {
 public:
  Cutter(const Scenario& scenario, const Played& played, PartitionId shown)
      : shown_(shown),
        played_(played),
        world_(played.world),
        cluster_(scenario.clusters[played.incident.cluster]),
        first_broker_(first_broker(scenario, played.incident.cluster)) {
    film_.scenario = scenario.metadata.name;
    for (std::size_t c = 0; c < played.incident.cluster; ++c) first_partition_ += world_.clusters[c].partitions.size();
    partitions_ = world_.clusters[played.incident.cluster].partitions.size();
    for (const world::Outage& outage : played.record.outages)
      if (outage.partition.index() >= first_partition_ && outage.partition.index() < first_partition_ + partitions_) outages_.push_back(outage);
    std::stable_sort(outages_.begin(), outages_.end(), [](const world::Outage& a, const world::Outage& b) { return a.start < b.start; });
  }

  Film film(Moment& moment) {
    film_.title = analysis::capitalized(played_.faults.empty() ? "no fault" : played_.faults.front().short_what);
    film_.cluster = cluster_.name;
    film_.length = played_.incident.length;
    film_.partition = static_cast<int>(shown_at(Instant{})) + 1;
    add_places();
    film_.subtitle = subtitle();
    std::vector<Film::Event> captions = moment.world.plan().raft ? play_unrecorded(moment) : play_recorded(moment);
    add_clients();
    add_events(std::move(captions));
    add_spans();
    thin_messages();
    film_.has_write_minimum = !world_.clusters[played_.incident.cluster].writes.is_majority();
    film_.quorums = film_quorums(played_, first_broker_);
    add_state_captions(played_, cluster_, film_);
    film_.faults = played_.faults;
    film_.result = incident_result(played_, cluster_, shown_.exists() ? RecoveryEnd::writable : RecoveryEnd::normal_latency);
    return std::move(film_);
  }

 private:
  // These two bring the world to the end of the film, add the tables of the replicas, and return the captions of the partitions that are shown.
  std::vector<Film::Event> play_recorded(Moment& moment) {
    const Instant start = moment.at;
    FilmRecorder recorder(moment, start + film_.length, first_partition_, partitions_, first_broker_);
    recorder.run();
    recorder.finish(film_);
    std::vector<Film::Event> captions;
    for (std::size_t p = 0; p < partitions_; ++p)
      for (const Film::Event& event : recorder.story(p).events()) {
        captions.emplace_back(event).at = Instant{} + (event.at - start);
        if (shown_at(captions.back().at) != p) captions.pop_back();
      }
    return captions;
  }

  std::vector<Film::Event> play_unrecorded(Moment& moment) {
    for (const Instant end = moment.at + film_.length; moment.upcoming.at < end; moment.upcoming = moment.faults.next(moment.upcoming.at))
      moment.world.apply(moment.upcoming);
    std::vector<Film::Event> captions = fill_from_record(played_, first_broker_, film_);
    std::erase_if(captions, [&](const Film::Event& event) { return static_cast<int>(shown_at(event.at)) + 1 != event.partition; });
    return captions;
  }

  void add_places() {
    std::map<std::size_t, int> regions, zones;
    for (std::size_t b = 0; b < static_cast<std::size_t>(cluster_.brokers); ++b) {
      const topology::Node& node = world_.topology.nodes[world_.brokers[first_broker_ + b].node.index()];
      const topology::Zone& zone = world_.topology.zones[node.zone.index()];
      const topology::Region& region = world_.topology.regions[zone.region.index()];
      const auto place = [&](std::map<std::size_t, int>& known, std::size_t index, const std::string& name, int in) {
        const auto [found, is_new] = known.emplace(index, static_cast<int>(film_.places.size()));
        if (is_new) film_.places.push_back({name.substr(name.find_last_of('/') + 1), in < 0, in});
        if (is_new) add_faults_of(name, found->second);
        return found->second;
      };
      const int in = place(regions, zone.region.index(), region.name, -1);
      film_.brokers.push_back({"broker " + std::to_string(b), place(zones, node.zone.index(), zone.name, in)});
    }
    std::ranges::stable_sort(film_.place_faults, {}, &Film::PlaceFault::at);
  }

  void add_faults_of(const std::string& name, int place) {
    for (const failure::ScriptedFault& fault : played_.incident.script)
      if (fault.on == std::vector{name} && fault.at < film_.length)
        film_.place_faults.push_back({Instant{std::max(fault.at, Duration{0})}, Instant{std::min(fault.at + fault.duration, film_.length)}, place});
  }

  // "3 brokers in 3 zones, 3 partitions, 3 replicas"
  std::string subtitle() const {
    using analysis::counted;
    const analysis::ProductWords& words = product_of(cluster_).words;
    const auto regions =
        static_cast<std::size_t>(std::count_if(film_.places.begin(), film_.places.end(), [](const Film::Place& one) { return one.is_region; }));
    return (world_.clusters.size() > 1 ? "Cluster " + cluster_.name + ": " : "") + words.brokers(film_.brokers.size()) + " in " +
           counted(film_.places.size() - regions, "zones") + (regions > 1 ? " of " + counted(regions, "regions") : "") + ", " +
           words.partitions(partitions_) + ", " + counted(static_cast<std::size_t>(cluster_.replication), "replicas") + analysis::scope_said({&words, 1});
  }

  // The outages of the partitions, in groups that overlap in time.
  struct Overlapping {
    Instant from{};
    const world::Outage* last = nullptr;  // The one that ends last.
    std::set<std::size_t> partitions{};
    bool is_failover = true;
  };
  std::vector<Overlapping> overlapping_outages() const {
    std::vector<Overlapping> groups;
    for (const world::Outage& outage : outages_) {
      if (groups.empty() || outage.start > groups.back().last->end) groups.push_back({outage.start, &outage});
      Overlapping& group = groups.back();
      if (outage.end > group.last->end) group.last = &outage;
      group.partitions.insert(outage.partition.index());
      group.is_failover = group.is_failover && outage.phase == world::Phase::election;
    }
    return groups;
  }

  void add_spans() {
    using Kind = Film::Span::Kind;
    const Instant end = Instant{} + film_.length;
    for (const Overlapping& group : overlapping_outages()) {
      const world::Outage& last = *group.last;
      film_.spans.push_back({group.from, std::min(last.end, end), group.is_failover ? Kind::failover : Kind::outage});
      if (last.recovery > 0ns && last.end < end && last.end - last.recovery > group.from)
        film_.spans.push_back({last.end - last.recovery, last.end, Kind::recovery});
    }
  }

  bool is_down(Instant from, Instant to) const {
    return std::any_of(outages_.begin(), outages_.end(), [&](const world::Outage& one) { return one.start < to && one.end > from; });
  }

  // Spreads commands evenly over the rows from `from` to `to`, which may be finer than the interval in which the commands were counted. If a partition
  // was down in some of these rows, only they get commands.
  void spread_unanswered(std::uint64_t commands, Instant from, Instant to) {
    const auto& intervals = played_.timeline.intervals;
    const bool was_down = is_down(from, to);
    const auto first = std::partition_point(intervals.begin(), intervals.end() - 1, [&](const workload::Interval& one) { return one.to <= from; });
    std::vector<double> weights;
    for (auto one = first; one != intervals.end() && one->from < to; ++one) {
      const Instant begin = std::max(from, one->from), end = std::min(to, one->to);
      weights.push_back(!was_down || is_down(begin, end) ? seconds(end - begin) : 0);
    }
    const double all = std::accumulate(weights.begin(), weights.end(), 0.0);
    auto row = film_.clients.begin() + (first - intervals.begin());
    if (all <= 0) {
      row->unanswered += commands;
      return;
    }
    double passed = 0;
    std::uint64_t given = 0;
    for (const double weight : weights) {
      passed += weight;
      const auto due = static_cast<std::uint64_t>(std::llround(static_cast<double>(commands) * passed / all));
      (row++)->unanswered += due - std::exchange(given, due);
    }
  }

  // A command without an answer counts at the instant at which it was sent: a client gives up after a fixed time.
  void add_clients() {
    const auto& intervals = played_.timeline.intervals;
    const Duration timeout = played_.options.load.timeout;
    for (const workload::Interval& interval : intervals)
      film_.clients.push_back({interval.from, interval.counts.completed, interval.counts.failed + interval.counts.rejected_in_all()});
    for (const workload::Interval& interval : intervals)
      if (interval.counts.timed_out > 0) spread_unanswered(interval.counts.timed_out, interval.from - timeout, interval.to - timeout);
    std::int64_t waiting = played_.timeline.in_flight;
    for (std::size_t i = intervals.size(); i-- > 0 && waiting > 0 && intervals[i].to + timeout > intervals.back().to;) {
      const std::int64_t open =
          static_cast<std::int64_t>(intervals[i].counts.offered) - static_cast<std::int64_t>(film_.clients[i].answered + film_.clients[i].unanswered);
      if (open <= 0 || !is_down(intervals[i].from, intervals[i].to)) continue;
      film_.clients[i].unanswered += static_cast<std::uint64_t>(std::min(open, waiting));
      waiting -= std::min(open, waiting);
    }
  }

  // Names the partitions that have a loss (an outage or a loss of the quorum) with this start: "partition 1", "partitions 1 and 3".
  template <class Losses>
  FilmSubject lost_at(Instant at, const Losses& losses) const {
    std::vector<std::string> numbers;
    for (const auto& loss : losses)
      if (loss.start == at && loss.partition.index() >= first_partition_ && loss.partition.index() < first_partition_ + partitions_)
        numbers.push_back(std::to_string(loss.partition.index() - first_partition_ + 1));
    if (numbers.size() == partitions_ && partitions_ > 1) return {numbers, "all partitions"};
    if (numbers.size() > 6) return {numbers, std::to_string(numbers.size()) + " of " + std::to_string(partitions_) + " partitions"};
    return {numbers, (numbers.size() > 1 ? "partitions " : "partition ") + analysis::listed(numbers)};
  }

  // Names the brokers that change in this way at this instant: "broker 0", "brokers 0 and 2".
  FilmSubject changed(Instant at, BrokerChangeKind what) const {
    std::vector<std::string> numbers;
    for (const world::BrokerChange& change : played_.record.broker_changes)
      if (change.at == at && change.what == what && change.broker.index() >= first_broker_ && change.broker.index() < first_broker_ + film_.brokers.size())
        numbers.push_back(std::to_string(change.broker.index() - first_broker_));
    return {numbers, (numbers.size() > 1 ? "brokers " : "broker ") + analysis::listed(numbers)};
  }

  void add_faults() {
    std::vector<std::string> before;
    for (const IncidentFault& fault : played_.faults)
      if (fault.from < Instant{}) before.push_back(fault.short_what);
    if (!before.empty()) say({Instant{}, "", "The film begins during a fault.", analysis::capitalized(analysis::listed(before)) + '.'});
    const std::vector<PlayedStart> starts = played_starts(played_, 1ns);
    for (const IncidentFault& fault : played_.faults) {
      const std::string what = analysis::capitalized(fault.short_what);
      std::string why;
      const FilmSubject lost = lost_at(fault.from, outages_), stuck = lost_at(fault.from, played_.record.quorum_losses);
      const FilmSubject gone = changed(fault.from, BrokerChangeKind::stopped);
      const bool all_are_stuck = std::is_permutation(lost.numbers.begin(), lost.numbers.end(), stuck.numbers.begin(), stuck.numbers.end());
      if (!gone.empty() && !fault.hits_broker) why = gone.with_verb(" stops", " stop") + " as a result. ";
      const ReplicaWords words = replica_words(played_);
      const auto [of_one, of_several] = all_are_stuck ? words.without_quorum : words.with_quorum;
      if (lost.empty())
        why += is_down(fault.from - 1ns, fault.from + 1ns) ? "No other partition loses its leader." : "Every partition still has a leader.";
      else if (std::ranges::any_of(outages_, [&](const world::Outage& one) { return one.start == fault.from && one.phase == world::Phase::full_disk; }))
        why += lost.with_verb(" rejects all commands.", " reject all commands.");
      else
        why += lost.with_verb(of_one, of_several);
      if (!stuck.empty() && !all_are_stuck) why += ' ' + stuck.with_verb(" has", " have") + " no quorum left and must wait until a broker returns.";
      // A short fault has a name on the time axis only if it takes down a partition that the captions are about.
      const bool is_long = fault.to - fault.from >= film_.length / 100;
      const bool matters = std::any_of(outages_.begin(), outages_.end(), [&](const world::Outage& outage) {
        return outage.start == fault.from && outage.partition.index() == shown_at(fault.from) + first_partition_;
      });
      if (fault.from >= Instant{}) say({fault.from, is_long || matters ? fault.short_label : "", what + ".", why});
      if (fault.to < Instant{} + film_.length) add_end(fault, is_long ? "repaired" : "", gone, starts);
    }
  }

  // `gone`: the brokers that the fault has stopped. They run again when they have started.
  void add_end(const IncidentFault& fault, std::string mark, const FilmSubject& gone, const std::vector<PlayedStart>& starts) {
    Instant at = fault.to;
    const auto start = std::find_if(starts.begin(), starts.end(), [&](const PlayedStart& one) {
      return one.from == fault.to && fault.label.find(one.where + ' ') != std::string::npos;
    });
    if (start != starts.end()) {
      say({at, std::exchange(mark, ""), "The fault ends, and the brokers begin to start.", "Startup takes " + start_words(*start) + '.'});
      at += start->start.counts();
      if (at >= Instant{} + film_.length) return;
    }
    const FilmSubject back = changed(at, BrokerChangeKind::started);
    const FilmSubject resumed = changed(at, BrokerChangeKind::resumed);
    const bool stay_down = !gone.empty() && back.empty() && resumed.empty();
    const std::string returns = !resumed.empty() ? resumed.with_verb(" resumes.", " resume.")
                                : stay_down      ? "The fault ends, but the brokers remain stopped."
                                : back.empty()   ? "The fault ends: " + fault.short_label + "."
                                                 : back.with_verb(" runs again.", " run again.");
    say({at, mark, returns,
         !resumed.empty()              ? "A leader that was replaced during the pause steps down as soon as it learns of the new one."
         : stay_down                   ? "Either operators have to restart them, or another fault is keeping them down."
         : back.empty()                ? "The network and the disks work normally again."
         : is_down(at - 1ns, at + 1ns) ? "Some partitions still need a leader. Their replicas can elect one now."
                                       : replica_words(played_).on_return});
  }

  // What people do about a lost region, or about lost data.
  void add_people() {
    const auto add = [&](Instant at, const std::string& mark, const std::string& text, const std::string& why) {
      if (at > Instant{} && at < Instant{} + film_.length) say({at, mark, text, why});
    };
    for (const ProcedureRun run : runs_of(played_.record, played_.incident.cluster))
      for (const world::Step& step : run)
        if (const StepWords& words = words_of(step); words.caption != nullptr)
          add(step.at, words.mark, said_of(words.caption, step, run, played_), said_of(words.why, step, run, played_));
    for (const auto& [at, what] : platform_story(played_))
      add(at, "", analysis::capitalized(what) + '.', "The platform does this without operators.");
  }

  // Makes one caption of two: "Broker 0 resumes: clients can use partition 1 again."
  static void join(Film::Event& fault, const Film::Event& event) {
    if (event.mark.empty()) {
      fault.why.append(" ").append(event.text);
      return;
    }
    fault.text.back() = ':';
    fault.text.append(" ").append(1, static_cast<char>(std::tolower(static_cast<unsigned char>(event.text.front())))).append(event.text, 1);
    fault.why = event.why;
    fault.mark = event.mark;
    fault.partition = event.partition;
  }

  void say(Film::Event event) { film_.events.push_back(std::move(event)); }

  // The partition whose captions are shown. It changes when another one stays down for at least a second longer.
  std::size_t shown_at(Instant at) const {
    if (shown_.exists()) return shown_.index() - first_partition_;
    if (outages_.empty()) return 0;
    const world::Outage* shown = &outages_.front();
    for (const world::Outage& outage : outages_)
      if (outage.start <= at && at > shown->end && outage.end > shown->end + 1s) shown = &outage;
    return shown->partition.index() - first_partition_;
  }

  // Commands can fail although every partition has a leader, which no caption about a partition shows. A period that ends with the outage
  // of its partitions needs no caption of its own.
  void add_failing_commands() {
    for (const OutageStatement& outage : failures_to_caption(played_, cluster_)) {
      Instant at = outage.from;
      for (const world::Outage& down : outages_)
        if (down.start <= at + 1s) at = std::max(at, down.end);
      at += 1s;  // After the captions about the fault or the new leaders.
      if (at + 1s < outage.to || at == outage.from + 1s) say({at, "", analysis::capitalized(outage.why) + '.', outage.words + '.'});
    }
    std::string effects;
    for (const std::string& effect : unmodelled_effects(played_, cluster_))
      effects += (effects.empty() ? "" : " ") + analysis::capitalized(effect) + '.';
    if (!effects.empty() && !played_.faults.empty())
      say({std::min(played_.faults.back().to, Instant{} + played_.incident.length - 2s) + 1s, "",
           "In a real cluster, this kind of fault can have effects that are not modelled.", effects});
  }

  void add_events(std::vector<Film::Event> of_partitions) {
    add_faults();
    add_people();
    add_failing_commands();
    const std::size_t faults = film_.events.size();
    for (Film::Event& event : of_partitions) say(std::move(event));
    add_recoveries();
    // The page shows one caption for each microsecond. What a partition does at the instant of a fault is a part of the fault's caption.
    std::map<std::int64_t, std::size_t> taken;
    std::vector<Film::Event> kept;
    for (std::size_t i = 0; i < film_.events.size(); ++i) {
      Film::Event& event = film_.events[i];
      const auto [same, is_new] = taken.emplace((event.at - Instant{}) / 1us, kept.size());
      if (is_new) {
        kept.push_back(std::move(event));
      } else if (i < faults) {
        kept[same->second].why += ' ' + event.text;
      } else if (same->second < faults) {
        join(kept[same->second], event);
      }
    }
    film_.events = std::move(kept);
    std::stable_sort(film_.events.begin(), film_.events.end(), [](const Film::Event& a, const Film::Event& b) { return a.at < b.at; });
    if (film_.events.empty() || film_.events.front().at > Instant{})
      film_.events.insert(
          film_.events.begin(),
          {Instant{}, "", is_down(Instant{}, Instant{1ns}) ? "Some partitions are unavailable." : "All partitions are available.",
           film_.replicas.size() > partitions_ ? "Each partition has a leader on one broker and followers on others." : "Each partition is on one broker."});
  }

  // If several partitions were down at the same time, adds a caption at the instant at which the last one works again.
  void add_recoveries() {
    for (const Overlapping& group : overlapping_outages()) {
      const Instant until = group.last->end;
      if (group.partitions.size() == 1 || until >= Instant{} + film_.length) continue;
      Instant story_until{};  // The end of the outage that the captions have shown.
      for (const world::Outage& outage : outages_)
        if (outage.end <= until && outage.partition.index() - first_partition_ == shown_at(until)) story_until = std::max(story_until, outage.end);
      say({until, until > story_until + 1s ? "all writable" : "", "All partitions are available again.",
           std::to_string(group.partitions.size()) + " partitions were down. The last one recovers after " +
               analysis::human_time(seconds(until - group.from), 2) + "."});
    }
  }

  // Keeps all rare messages of a long film, all messages near a caption, and a sample of the others.
  void thin_messages() {
    const std::size_t every = film_.messages.size() / most_messages + 1;
    if (every == 1) return;
    std::size_t count = 0;
    const auto is_near_caption = [&](Instant at) {
      const auto next = std::lower_bound(film_.events.begin(), film_.events.end(), at, [](const Film::Event& event, Instant t) { return event.at < t; });
      return (next != film_.events.end() && next->at - at < 50ms) || (next != film_.events.begin() && at - std::prev(next)->at < 50ms);
    };
    std::erase_if(film_.messages, [&](const Film::Message& message) {
      const bool is_rare = message.kind >= Film::Kind::poll;
      return !is_rare && ++count % every != 0 && !is_near_caption(message.at);
    });
  }

  PartitionId shown_;
  const Played& played_;
  const world::Options& world_;
  const Cluster& cluster_;
  std::size_t first_broker_, first_partition_ = 0, partitions_ = 0;
  std::vector<world::Outage> outages_;  // The outages of this cluster, by start.
  Film film_;
};

}  // namespace

Film cut(const Scenario& scenario, const Played& played, Moment& moment, PartitionId partition) {
  Film film = Cutter(scenario, played, partition).film(moment);
  const analysis::ProductWords words = table_words_of(scenario);
  film.broker_noun = words.broker;
  film.has_own_sites = words.has_own_sites;
  film.partition_noun = words.partition;
  return film;
}

Film film_of(const Scenario& scenario, const Played& played) {
  const auto plan = std::make_shared<const world::Plan>(played.world);
  const Streams streams(played.seed, 0);
  failure::Timeline faults(plan->options.modes, plan->options.script, plan->site, streams, plan->options.trace);
  world::World world(plan, streams, faults.active());
  const failure::Change first = faults.next(Instant{});
  Moment moment{std::move(world), std::move(faults), first, Instant{}};
  Film film = cut(scenario, played, moment);
  film.answer = answer_of(played, scenario);
  if (played.faults.size() == 2 && played.faults[0].from == played.faults[1].from)
    film.title += " and " + played.faults[1].short_what;
  else if (played.faults.size() > 1)
    film.title += ", and " + analysis::counted(played.faults.size() - 1, "more faults");
  const std::string& name = played.incident.name;
  const bool is_named_by_fault = !played.incident.script.empty() && played.incident.script.front().mode == name;  // The title says that.
  if (!name.empty() && name != "default" && !is_named_by_fault) film.subtitle += "; incident " + name;
  const std::uint64_t history = moment.world.finish(Instant{} + played.incident.length, 0).history;
  SIM_CHECK(history == played.record.history, "the recording of a film has changed what happens");
  return film;
}

}  // namespace nines::scenarios
