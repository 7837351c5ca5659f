// Turns a log of incidents into the faults that the simulation replays.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/logs/incident_log.hpp"
#include "scenarios/reader/logs/log_cells.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/schema/data_lifetime.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {

namespace {

constexpr std::size_t most_names_told = 5;  // Limits errors about unknown names, because a trace that uses different names has one in every line.
constexpr std::size_t most_causes = 1000;
constexpr const char* every_element = "*";  // The counterpart of a name such as "all".

// All elements of a scope, in the order of the scenario, by their names in the simulated world.
std::vector<std::string> names_of(const Scenario& scenario, failure::Scope scope) {
  std::vector<std::string> names;
  const auto numbered = [&](const std::string& prefix, int count) {
    for (int i = 0; i < count; ++i) names.push_back(prefix + std::to_string(i));
  };
  using enum failure::Scope;
  if (scope == broker)
    for (const auto& cluster : scenario.clusters) numbered(cluster.name + '/', cluster.brokers);
  if (scope == broker)
    for (const auto& cluster : scenario.clusters) numbered(controller_prefix(cluster), controllers_apart(cluster));
  if (scope == node)
    for (const auto& pool : scenario.topology.pools) numbered(pool.name + '-', pool.nodes);
  if (scope == cluster)
    for (const auto& each : scenario.clusters) names.push_back(each.name);
  if (scope == backbone) return {"backbone"};
  if (scope == pool_in_zone) names = pool_zones_of(scenario);
  for (const auto& region_of : scenario.topology.regions) {
    if (scope == region) names.push_back(region_of.name);
    if (scope == spot_in_region) names.push_back("spot/" + region_of.name);
    for (const auto& zone_of : region_of.zones) {
      if (scope == zone) names.push_back(zone_of.name);
      if (scope == rack) names.insert(names.end(), zone_of.racks.begin(), zone_of.racks.end());
    }
  }
  return names;
}

// The failure mode for a cause: "trace-human-error" for "Human Error".
std::string mode_name(const std::string& cause) {
  const std::string name = hyphenated(cause);
  return name.empty() ? "trace" : "trace-" + name;
}

// Gives a log without elements the scope cluster, unless the scenario names a scope. That scope must have only one element.
Result<void> choose_scope(const IncidentLog& log, Trace& trace, Scenario& scenario) {
  if (log.subject != IncidentLog::Subject::one_system) return {};
  const std::string name_column = proposed_element(SettingStyle::key, "NAME");
  if (!trace.is_scope_given && !failure::is_cut(trace.effect)) {
    trace.scope = failure::Scope::cluster;
    scenario.warnings.push_back(Error{trace.place, "the log names no elements, so each record hits the whole cluster" +
                                                       as_hint(". Confirm that with 'scope: cluster', or name the column of the elements with " + name_column)});
  }
  const std::size_t elements = names_of(scenario, trace.scope).size();
  if (elements == 1) return {};
  return fail(Place{log.file, 1, 1}, fmt::format("there is no column named 'element', and the scope {} has {} elements. Name the column with {}",
                                                 Enum<failure::Scope>::word(trace.scope), elements, name_column));
}

// Sets the faults and the length of the trace. `records` are sorted by their start. Returns the names of their failure modes.
Result<std::set<std::string>> add_faults(const IncidentLog& log, const std::vector<IncidentRecord>& records,
                                         const std::map<std::string, std::string>& to, Trace& trace) {
  const Duration first = log.begin.value_or(records.front().start);
  Duration last = first + log.coverage.window.value_or(0ns);
  std::set<std::string> causes;
  for (const auto& record : records) {
    last = std::max(last, record.end);
    trace.faults.push_back({record.start - first, record.end - first, to.at(record.element), mode_name(record.cause)});
    causes.insert(trace.faults.back().mode);
    if (causes.size() > most_causes) return fail(Place{log.file, record.line, 1}, "more than 1,000 causes; is this the column of the cause?");
  }
  trace.length = trace.window.value_or(last - first);
  if (trace.length < last - first)
    return fail(trace.place, fmt::format("the log spans {} days, more than its 'window'", number_text(std::ceil(seconds(last - first) / 864) / 100)));
  if (trace.length <= 0ns) return fail(Place{log.file, 0, 0}, "the trace has no length: it begins and ends at one instant");
  return causes;
}

// Maps the trace's names of elements to their names in the simulated world. An empty name means that the element is ignored.
std::map<std::string, std::string> counterparts(const IncidentLog& log, const Trace& trace, const Scenario& scenario, Errors& errors) {
  const std::vector<std::string> names = names_of(scenario, trace.scope);
  const std::set<std::string> known(names.begin(), names.end());
  std::map<std::string, std::string> to;
  for (const std::string& element : log.elements)
    if (means_all_elements(element) && !known.contains(element)) to[element] = every_element;
  std::size_t next = 0;
  if (trace.elements != Trace::Elements::named || log.subject == IncidentLog::Subject::one_system) {
    for (const std::string& element : log.elements)
      if (to.try_emplace(element, next < names.size() ? names[next] : "").second) ++next;
  }
  for (const auto& record : log.records) {
    if (to.contains(record.element)) continue;
    std::string& name = to[record.element];
    name = record.element;
    if (trace.scope == failure::Scope::broker && scenario.clusters.size() == 1 && name.rfind("broker-", 0) == 0)
      name = scenario.clusters[0].name + '/' + name.substr(7);
    if (known.contains(name) || errors.size() >= most_names_told) continue;
    std::string what = std::string("there is no ") + Enum<failure::Scope>::word(trace.scope) + " named '" + record.element.substr(0, 60) + "'";
    const std::string near = nearest(name, names);
    if (!near.empty()) what += "; did you mean '" + near + "'?";
    if (near.empty() && errors.empty() && !names.empty())
      what += "; expected '" + names.front() + "' and so on, or 'elements: in-order', which assigns them in order of appearance";
    errors.push_back({Place{log.file, record.line, 1}, std::move(what)});
  }
  if (trace.elements == Trace::Elements::in_order && next > names.size())
    errors.push_back({trace.place, "the trace has " + std::to_string(next) + " elements, and the scope " +
                                       std::string(Enum<failure::Scope>::word(trace.scope)) + " has " + std::to_string(names.size()) +
                                       "; 'elements: first' skips the others"});
  return to;
}

// The records that have a counterpart. A record about all elements becomes one for each, and `to` gets the elements that the log does not name.
Result<std::vector<IncidentRecord>> replayed_records(const IncidentLog& log, const std::vector<std::string>& names, std::map<std::string, std::string>& to) {
  std::map<std::string, std::string> in_log;
  for (const auto& [logged, name] : to) in_log.emplace(name, logged);
  if (in_log.contains(every_element)) {
    for (const std::string& name : names) to[in_log.emplace(name, every_element + name).first->second] = name;
  }
  std::vector<IncidentRecord> records;
  for (const IncidentRecord& record : log.records) {
    const std::string& counterpart = to.at(record.element);
    if (counterpart == every_element) {
      for (const std::string& name : names) records.emplace_back(record).element = in_log.at(name);
    } else if (!counterpart.empty()) {
      records.push_back(record);
    }
    if (records.size() > log_most_records)
      return fail(Place{log.file, record.line, 1}, "the log has too many records about all elements; replay them with 'scope: cluster'");
  }
  return records;
}

// Warns where a replay gives another downtime than the log has.
void warn_of_replay(const IncidentLog& log, const Trace& trace, Scenario& scenario) {
  const auto warn = [&](const Wording& what) { scenario.warnings.push_back({trace.place, what}); };
  const auto count = [&](const auto& matches) { return static_cast<std::size_t>(std::count_if(trace.faults.begin(), trace.faults.end(), matches)); };
  if (!trace.window && !log.coverage.window)
    warn(fmt::format(
             "the trace lasts only from its first record to its last, {}. Without the fault-free time around them, the downtime per year is too "
             "high",
             analysis::human_time(seconds(trace.length), 3)) +
         as_hint(". Say how long the log covers, as in 'window: 1year'"));
  const double replayed_s = scenario.simulation.years * seconds_a_year;
  if (const std::size_t late = count([&](const Trace::Fault& fault) { return seconds(fault.begin) >= replayed_s; }); late > 0 && !trace.rotate)
    warn(fmt::format("each replication replays only the first {} of the trace, and misses {} of its {} faults", analysis::human_time(replayed_s, 3),
                     late, trace.faults.size()) +
         as_hint(". Use 'rotate: true', or raise simulation.years"));
  std::set<Duration> days;
  const auto shares_day = [&](const IncidentRecord& record) { return record.lacks_time_of_day && !days.insert(record.start).second; };
  if (std::ranges::any_of(log.records, shares_day))
    warn(
        "the log has dates without times of day, so faults of different elements on one day are replayed together. If they did not overlap, add "
        "their times");
  if (const std::size_t instant = count([](const Trace::Fault& fault) { return fault.end == fault.begin; }); instant > 0)
    warn(fmt::format("zero-length records ({}) are replayed as faults that end at once. If nothing failed then, remove them from the log", instant));
}

// Describes all faults of one cause in the trace as a failure mode with the same mean times, for code that reads only failure modes.
failure::Mode sum_up(const std::string& name, const Trace& trace, std::size_t elements) {
  failure::Mode mode = new_mode(name);
  mode.scope = trace.scope;
  mode.effect = trace.effect;
  mode.evidence = failure::Evidence::measured;
  mode.recorded = true;
  double down = 0, faults = 0;
  for (const auto& fault : trace.faults) {
    if (fault.mode != name) continue;
    down += seconds(fault.end - fault.begin);
    ++faults;
  }
  mode.up_time = Law::exponential(1s).stretched(std::max(1.0, (static_cast<double>(elements) * seconds(trace.length) - down) / faults));
  mode.duration = Law::exponential(std::max(1ns, from_seconds(down / faults)));  // A record may end when it starts.
  const double rate = seconds(year) / mode.up_time.mean_s();
  mode.rate_per_year = {rate, rate};
  mode.source = "recorded: " + trace.file + ", " + number_text(faults) + (faults == 1 ? " fault" : " faults");
  return mode;
}

}  // namespace

void resolve_trace(const Written<TraceDocument>& document, Scenario& scenario, Context& context) {
  if (!document.ok) return;
  const TraceDocument& written = *document;
  Trace trace{.file = *written.file,
              .place = written.file.place,
              .scope = *written.scope,
              .effect = *written.effect,
              .elements = *written.elements,
              .rotate = *written.rotate,
              .columns = *written.columns,
              .is_read = false,
              .faults = {},
              .length = {},
              .passed_over = 0};
  trace.columns.where = written.where;
  if (written.window.given) trace.window = *written.window;
  trace.is_scope_given = written.scope.given;
  if (!trace.columns.duration_unit.empty() && !seconds_of(trace.columns.duration_unit))
    context.error(written.columns.place,
                  "durationUnit '" + trace.columns.duration_unit.substr(0, 60) + "' is not a unit; expected ms, s, min, h or days");
  using enum failure::Effect;
  if (trace.scope == failure::Scope::zone_pair || trace.scope == failure::Scope::region_pair)
    context.error(written.scope.place, "each record of a trace describes one element, not a pair");
  if (trace.effect == cut_out || traits(trace.effect).slows || traits(trace.effect).planned || trace.effect == export_stop)
    context.error(written.effect.place,
                  "a trace cannot have this effect, because its records give only a start and an end; expected stop, pause, cut, cut-one-way, "
                  "replace, corrupt or hung-disk");
  if (const char* why = misplaced(trace.effect, trace.scope)) context.error(written.effect.place, why);
  if (failure::is_cut(trace.effect) && trace.scope == failure::Scope::cluster)
    context.error(written.effect.place, "a link failure cannot hit a whole cluster, because it would separate the cluster from itself");
  if (failure::is_cut(trace.effect) && (trace.scope == failure::Scope::pool_in_zone || trace.scope == failure::Scope::spot_in_region))
    context.error(written.effect.place, "a link failure cannot hit a pool, because its nodes have no separate link to the rest of their zone");
  if (!trace.columns.time_format.empty() && !is_time_format(trace.columns.time_format))
    context.error(written.columns.place,
                  "timeFormat '" + trace.columns.time_format.substr(0, 60) +
                      "' is not a valid format; expected %Y or %y, %m, %d and, if there are any, %H, %M, %S, each once: '%m/%d/%Y %H:%M'");
  scenario.trace = std::move(trace);
}

Result<void> read_trace(std::string_view csv, const std::string& file, Scenario& scenario) {
  Trace& trace = *scenario.trace;
  const auto log = read_log(csv, file, trace.columns, SettingStyle::key, {.window = trace.window});
  if (!log) return fail(log.error());
  if (auto chosen = choose_scope(*log, trace, scenario); !chosen) return chosen;
  for (const Error& warning : log->warnings)
    scenario.warnings.push_back({trace.place, (warning.place.line > 0 ? fmt::format("line {} of the log: ", warning.place.line) : "") + warning.what});
  Errors errors;
  std::map<std::string, std::string> to = counterparts(*log, trace, scenario, errors);
  auto records = replayed_records(*log, names_of(scenario, trace.scope), to);
  if (!records) return fail(std::move(records.error()));
  trace.passed_over = static_cast<std::size_t>(std::count_if(to.begin(), to.end(), [](const auto& each) { return each.second.empty(); }));
  if (records->empty() && errors.empty())
    errors.push_back({Place{file, 0, 0}, trace.columns.where.empty() ? "the log has no records" : "no record matches 'where'"});
  if (!errors.empty()) return fail(std::move(errors));

  const auto causes = add_faults(*log, joined(*std::move(records)), to, trace);
  if (!causes) return fail(causes.error());
  if (scenario.simulation.years * seconds(year) > seconds(trace.length)) {
    Place place = scenario.place_of("simulation.years");
    const double days = std::floor(seconds(trace.length) / 864) / 100;
    errors.push_back({place.line > 0 ? place : trace.place,
                      "the trace is " + number_text(days) + " days long, but a replication lasts " + number_text(scenario.simulation.years * 365.25) + "; shorten simulation.years" +
                          (trace.window || log->coverage.window ? "" : ", or say how long the log covers, as in 'window: 1year' below 'trace:'")});
  }
  const std::size_t elements = names_of(scenario, trace.scope).size();
  for (const std::string& cause : *causes) {
    if (std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const failure::Mode& mode) { return mode.name == cause; }))
      errors.push_back({trace.place, "'" + cause + "' is the name of a cause of the trace and of a failure mode"});
    failure::Mode& mode = scenario.faults.emplace_back(sum_up(cause, trace, elements));
    mode.effect = DataLifetime(scenario).effect_of(mode.effect, mode.scope);
    scenario.explanations.push_back({"faults." + cause, mode_text(scenario.faults.back()), scenario.faults.back().source, Place{}});
  }
  if (trace.passed_over > 0)
    scenario.warnings.push_back(
        {trace.place, std::to_string(trace.passed_over) + " elements of the trace have no counterpart in the scenario and are skipped"});
  if (!errors.empty()) return fail(std::move(errors));
  warn_of_replay(*log, trace, scenario);
  trace.is_read = true;
  return {};
}

}  // namespace nines::scenarios
