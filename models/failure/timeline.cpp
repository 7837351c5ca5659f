#include "models/failure/timeline.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>

#include "models/base/check.hpp"
#include "models/base/hash.hpp"
#include "models/failure/slowness.hpp"

namespace nines::failure {

const std::vector<std::string>& names_of(const Site& site, Scope scope) {
  switch (scope) {
    case Scope::broker:
    case Scope::broker_pair: return site.brokers;
    case Scope::node: return site.nodes;
    case Scope::rack: return site.racks;
    case Scope::zone:
    case Scope::zone_pair: return site.zones;
    case Scope::region:
    case Scope::region_pair: return site.regions;
    case Scope::cluster: return site.clusters;
    case Scope::pool_in_zone: return site.pool_zones;
    case Scope::spot_in_region: return site.spot_regions;
    case Scope::component: return site.processes;
    case Scope::external: return site.externals;
    case Scope::backbone: return site.backbones;
  }
  return site.brokers;
}

namespace {

void add_text(Hash& hash, std::string_view text) {
  hash.add(text.size());
  for (const char c : text) hash.add(static_cast<unsigned char>(c));
}

// Names, not positions: one more broker moves nobody else's failures.
std::uint64_t key_of(const Site& site, const Mode& mode, const Element& element) {
  Hash hash;
  add_text(hash, stem_of(mode));
  hash.add(static_cast<std::uint64_t>(element.scope));
  const std::vector<std::string>& names = names_of(site, element.scope);
  add_text(hash, names[element.a]);
  if (is_pair(element.scope)) add_text(hash, names[element.b]);
  return hash.value();
}

// The element must stand on the nodes of one pool.
std::size_t first_node_of(const Site& site, const Element& element) {
  if (element.scope == Scope::broker) return site.broker_node[element.a];
  if (element.scope == Scope::node) return element.a;
  return static_cast<std::size_t>(std::ranges::find(site.node_pool_zone, element.a) - site.node_pool_zone.begin());
}

const std::string& pool_of(const Site& site, const Element& element) { return site.node_pool[first_node_of(site, element)]; }

constexpr std::uint64_t calendar_key = 0x7765656b;  // All who keep hours keep those of one week.

Instant later(Instant t, Duration d) { return d >= never - t ? never : t + d; }

// A site with one hall fails with that hall. A cloud's region has more zones than a scenario uses, so it goes on.
Element place_hit(const Site& site, const Element& element) {
  if (!site.has_own_sites || element.scope != Scope::zone) return element;
  const std::uint32_t region = site.zone_region[element.a];
  return std::ranges::count(site.zone_region, region) == 1 ? Element{Scope::region, region, 0} : element;
}

}  // namespace

std::vector<Element> elements_of(const Site& site, const Mode& mode) {
  const Scope scope = mode.scope;
  std::vector<Element> elements;
  const auto n = static_cast<std::uint32_t>(names_of(site, scope).size());
  if (mode.effect == Effect::full_disk) return elements;
  if (scope == Scope::backbone && mode.effect != Effect::cut_clients && site.regions.size() < 2) return elements;
  if (!is_pair(scope)) {
    for (std::uint32_t i = 0; i < n; ++i) elements.push_back(place_hit(site, {scope, i, 0}));
    if (scope == Scope::spot_in_region)
      std::erase_if(elements, [&](const Element& element) { return std::ranges::count(site.node_spot_region, element.a) == 0; });
    if (!mode.components.empty()) {
      SIM_CHECK(scope == Scope::component || scope == Scope::external, "a component's own mode hits what is no component");
      const std::vector<std::string>& of = scope == Scope::component ? site.process_component : site.external_component;
      std::erase_if(elements, [&](const Element& element) {
        return std::find(mode.components.begin(), mode.components.end(), of[element.a]) == mode.components.end();
      });
    }
    if (mode.pools.empty()) return elements;
    SIM_CHECK(has_pool(scope), "a pool's own mode hits what no pool holds");
    std::erase_if(elements,
                  [&](const Element& element) { return std::find(mode.pools.begin(), mode.pools.end(), pool_of(site, element)) == mode.pools.end(); });
    return elements;
  }
  SIM_CHECK(scope != Scope::broker_pair, "a catalogue's mode cannot hit pairs of brokers");
  for (std::uint32_t i = 0; i < n; ++i)
    for (std::uint32_t j = i + 1; j < n; ++j)  // Zones of one region share a network; between regions the region pair's modes speak.
      if (scope == Scope::region_pair || site.zone_region[i] == site.zone_region[j]) elements.push_back({scope, i, j});
  return elements;
}

Named find_element(const Site& site, const std::vector<std::string>& names) {
  if (names.empty() || names.size() > 2) return {};
  const auto place = [](const std::vector<std::string>& list, const std::string& name) {
    return static_cast<std::uint32_t>(std::find(list.begin(), list.end(), name) - list.begin());
  };
  for (const Scope scope : {Scope::broker, Scope::node, Scope::rack, Scope::zone, Scope::region, Scope::cluster, Scope::pool_in_zone,
                            Scope::component, Scope::external, Scope::backbone, Scope::spot_in_region}) {
    const std::vector<std::string>& list = names_of(site, scope);
    const std::uint32_t a = place(list, names[0]);
    if (a == list.size()) continue;
    if (names.size() == 1) return {place_hit(site, {scope, a, 0}), true};
    const std::uint32_t b = place(list, names[1]);
    if (b == list.size()) continue;
    if (scope == Scope::broker) return {{Scope::broker_pair, a, b}, true};
    if (scope == Scope::zone) return {{Scope::zone_pair, a, b}, true};
    if (scope == Scope::region) return {{Scope::region_pair, a, b}, true};
  }
  return {};
}

Element struck(const Mode& mode, const Element& element, const Element& whole, double u) {
  if (mode.escalation) return u < mode.escalation->probability ? whole : element;
  const bool turned = mode.effect == Effect::cut_one_way && is_pair(element.scope) && u < 0.5;
  return turned ? Element{element.scope, element.b, element.a} : element;
}

Element enclosing(const Site& site, const Element& element, Scope to) {
  if (element.scope == Scope::region && to == Scope::region) return element;  // See place_hit().
  SIM_CHECK(encloses(to, element.scope), "a fault grows to what does not enclose it");
  const auto in = [&](Scope scope, std::uint32_t index) { return index == Site::nowhere ? element : Element{scope, index, 0}; };
  if (to == Scope::spot_in_region) return in(to, site.node_spot_region[first_node_of(site, element)]);
  std::uint32_t at = element.a;
  if (element.scope == Scope::broker) {
    if (to == Scope::cluster) return in(to, site.broker_cluster[at]);
    at = site.broker_node[at];
    if (to == Scope::node) return in(to, at);
  }
  if (element.scope == Scope::broker || element.scope == Scope::node) {
    if (to == Scope::pool_in_zone) return in(to, site.node_pool_zone[at]);
    if (to == Scope::rack) return in(to, site.node_rack[at]);
    at = site.node_zone[at];
  } else if (element.scope == Scope::rack) {
    at = site.rack_zone[at];
  } else if (element.scope == Scope::pool_in_zone) {
    at = site.pool_zone_zone[at];
  }
  return in(to, to == Scope::zone ? at : site.zone_region[at]);
}

Timeline::Timeline(const std::vector<Mode>& modes, const std::vector<ScriptedFault>& script, const Site& site, const Streams& streams,
                   std::shared_ptr<const Trace> trace)
    : modes_(modes), replay_(std::move(trace), modes, streams), streams_(streams), starting_(site.starts, streams, modes.size(), script.size()) {
  active_ = replay_.active();
  for (std::size_t m = 0; m < modes_.size(); ++m) {
    if (modes_[m].recorded || modes_[m].rollout) continue;
    for (const Element& element : elements_of(site, modes_[m])) {
      Source source;
      source.element = element;
      source.mode = static_cast<std::uint16_t>(m);
      source.key = key_of(site, modes_[m], element);
      source.whole = modes_[m].escalation ? enclosing(site, element, modes_[m].escalation->to) : element;
      sources_.push_back(source);
    }
  }
  SIM_CHECK(sources_.size() < 1U << 24, "more than 2^24 elements that can fail");
  due_.reserve(sources_.size());
  set_limits(script, site);
  warm_up();
  for (Change& change : active_) starting_.delays(change);
  add_script(script, site);
  controllers_ = Controllers(modes_, script, site, streams_, active_);
}

void Timeline::add_script(const std::vector<ScriptedFault>& script, const Site& site) {
  for (std::size_t i = 0; i < script.size(); ++i) {
    const ScriptedFault& fault = script[i];
    const Named named = find_element(site, fault.on);
    SIM_CHECK(named.exists, "a scripted fault hits something that does not exist");
    if (starts_update(fault, modes_, site)) continue;
    Change change;
    change.element = named.element;
    change.mode = static_cast<std::uint16_t>(modes_.size() + i);
    change.effect = effect_of(fault, modes_);
    const Slowness slowness = slowness_of(fault, modes_);
    change.extra_delay = slowness.extra_delay;
    change.loss = slowness.loss;
    change.at = Instant{} + fault.at;
    change.stage = Stage::begin;
    const Instant end = later(change.at, fault.duration);
    if (traits(change.effect).planned) {
      Change told = change;
      told.stage = Stage::announce;
      script_.push_back(told);
      change.at += notice;
    }
    script_.push_back(change);
    if (change.effect == Effect::cut_out && fault.duration > widening) {
      Change wide = change;
      wide.at += widening;
      wide.stage = Stage::widen;
      script_.push_back(wide);
    }
    if (const Mode* like = mode_of(fault, modes_); end == never || (like != nullptr && like->replacement)) continue;
    change.at = std::max(end, change.at);
    change.stage = Stage::end;
    script_.push_back(change);
  }
  sort_script();
}

void Timeline::sort_script() {
  std::stable_sort(script_.begin(), script_.end(), [](const Change& a, const Change& b) { return a.at > b.at; });
}

void Timeline::plan_fault(Source& source, Instant from) {
  const Mode& mode = modes_[source.mode];
  source.pending = Change{from,        source.element,   mode.effect, traits(mode.effect).planned ? Stage::announce : Stage::begin,
                          source.mode, mode.extra_delay, mode.loss};
}

Element Timeline::hit(const Source& source) const {
  const Mode& mode = modes_[source.mode];
  if (!mode.escalation && mode.effect != Effect::cut_one_way) return source.element;
  if (const ForcedFault* fault = forced(source)) return struck(mode, source.element, source.whole, fault->effect_draw);
  return struck(mode, source.element, source.whole, streams_.of(source.key, Purpose::effect).uniform({0, source.occurrence}));
}

void Timeline::schedule(std::uint32_t source) {
  if (sources_[source].pending.at == never) return;
  due_.emplace_back(sources_[source].pending.at, source);
  std::push_heap(due_.begin(), due_.end(), std::greater{});
}

std::pair<Instant, Timeline::From> Timeline::upcoming() const {
  const Instant scripted = script_.empty() ? never : script_.back().at;
  const Instant recorded = replay_.upcoming();
  const Instant random = due_.empty() ? never : due_.front().first - early_;
  if (controllers_.due() < std::min({starting_.upcoming(), scripted, recorded, random})) return {controllers_.due(), From::controllers};
  if (const Instant started = starting_.upcoming(); started != never && started <= std::min({scripted, recorded, random}))
    return {started, From::starts};
  if (scripted == never && recorded == never && random == never) return {never, From::nowhere};
  if (recorded < scripted && recorded <= random) return {recorded, From::trace};
  if (scripted <= random) return {scripted, From::script};
  return {random, From::modes};
}

// A controller has ended the fault of a source.
void Timeline::end_replaced(const Change& end) {
  const auto source =
      std::find_if(sources_.begin(), sources_.end(), [&](const Source& one) { return one.mode == end.mode && one.element == end.element; });
  plan_next_fault(*source, end.at + early_);
  schedule(static_cast<std::uint32_t>(source - sources_.begin()));
}

std::optional<Element> Timeline::force(const ForcedFault& fault, Instant at) {
  const auto first = std::partition_point(sources_.begin(), sources_.end(), [&](const Source& one) { return one.mode < fault.mode; });
  const std::size_t index = static_cast<std::size_t>(first - sources_.begin()) + fault.element;
  SIM_CHECK(!forced_ && index < sources_.size() && sources_[index].mode == fault.mode, "a fault is forced twice, or on an unknown element");
  Source& source = sources_[index];
  if (source.pending.stage != Stage::begin) return std::nullopt;
  forced_ = Forced{fault, index, source.occurrence + 1};
  std::erase_if(due_, [&](const auto& due) { return due.second == index; });
  std::make_heap(due_.begin(), due_.end(), std::greater{});
  plan_fault(source, at + early_);
  schedule(static_cast<std::uint32_t>(index));
  return struck(modes_[fault.mode], source.element, source.whole, fault.effect_draw);
}

const ForcedFault* Timeline::forced(const Source& source) const {
  return forced_ && &source == &sources_[forced_->source] && source.occurrence == forced_->occurrence ? &forced_->fault : nullptr;
}

Change Timeline::next(Instant) { return next_before(never); }

Change Timeline::next_before(Instant limit) {
  while (true) {
    if (budget_) apply_budget(limit);
    const auto [at, from] = upcoming();
    if (at >= limit) return {};
    if (from == From::starts) return starting_.take();
    if (from == From::controllers) {  // At one instant they act after all changes.
      controllers_.act(script_);
      sort_script();
      continue;
    }
    Change change = take(at, from);
    faults_ += change.stage == Stage::begin ? 1 : 0;
    const bool is_delayed = starting_.delays(change);
    controllers_.observe(change);
    if (budget_) {
      budget_->note(change);
      if (change.stage == Stage::announce) release(at);
    }
    if (!is_delayed) return change;
  }
}

Change Timeline::take(Instant at, From from) {
  Change change;
  switch (from) {
    case From::nowhere:
    case From::controllers:
    case From::starts: break;
    case From::trace: change = replay_.next(at); break;
    case From::script:
      change = script_.back();
      script_.pop_back();
      if (change.mode < modes_.size() && modes_[change.mode].replacement) end_replaced(change);
      break;
    case From::modes:
      change = advance();
      change.at = at;
      break;
  }
  return change;
}

std::uint32_t Timeline::take_due() {
  std::pop_heap(due_.begin(), due_.end(), std::greater{});
  const std::uint32_t source = due_.back().second;
  due_.pop_back();
  return source;
}

Change Timeline::advance() {
  const std::uint32_t index = take_due();
  Source& source = sources_[index];
  if (source.pending.stage == Stage::begin) {
    ++source.occurrence;
    source.pending.element = hit(source);  // Kept until its end.
  }
  const Change change = source.pending;
  switch (change.stage) {
    case Stage::announce:
      source.pending.stage = Stage::begin;
      source.pending.at = later(change.at, notice);
      break;
    case Stage::begin: begin_fault(index, change.at); break;
    case Stage::widen:
      source.pending.stage = Stage::end;
      source.pending.at = source.ends;
      break;
    case Stage::end: end_fault(index, change.at); break;
  }
  schedule(index);
  return change;
}

void Timeline::begin_fault(std::uint32_t index, Instant at) {
  Source& source = sources_[index];
  Crew* crew = crew_of(source);
  source.pending.stage = Stage::end;
  if (modes_[source.mode].replacement || (crew != nullptr && crew->free == 0)) {
    if (crew != nullptr) crew->waiting.push_back(index);
    source.ends = source.pending.at = never;
    return;
  }
  if (crew != nullptr) --crew->free;
  source.ends = source.pending.at = repaired(source, part_for(source, at));
  if (modes_[source.mode].effect != Effect::cut_out || source.ends - at <= widening) return;
  source.pending.stage = Stage::widen;
  source.pending.at = at + widening;
}

void Timeline::end_fault(std::uint32_t index, Instant at) {
  Source& source = sources_[index];
  if (Crew* crew = crew_of(source)) {
    if (crew->waiting.empty()) {
      ++crew->free;
    } else {
      const std::uint32_t next = crew->waiting.front();
      crew->waiting.pop_front();
      sources_[next].ends = sources_[next].pending.at = repaired(sources_[next], at);
      schedule(next);
    }
  }
  plan_next_fault(source, at);
}

// Work that has waited for the budget keeps its schedule. Occurrences that became due meanwhile are done with it.
void Timeline::plan_next_fault(Source& source, Instant ended) {
  const auto due_after = [&](Instant end) {
    return later(end, modes_[source.mode].up_time.sample(streams_.of(source.key, Purpose::up_time).uniform({0, source.occurrence})));
  };
  Instant due = due_after(ended - std::exchange(source.waited, 0ns));
  while (due < ended) {
    ++source.occurrence;
    due = due_after(repaired(source, due + notice));
  }
  plan_fault(source, due);
}

// One is ordered, and the first is taken: `at` or when it comes.
Instant Timeline::part_for(const Source& source, Instant at) {
  const Mode& mode = modes_[source.mode];
  if (!mode.repair.parts) return at;
  std::vector<Instant>& parts = parts_[source.mode];
  const Words words = streams_.of(source.key, Purpose::down_time).words({0, source.occurrence});
  parts.push_back(later(at, mode.repair.parts->delivery.sample(to_unit(words[1]))));
  std::push_heap(parts.begin(), parts.end(), std::greater<>());
  std::pop_heap(parts.begin(), parts.end(), std::greater<>());
  const Instant comes = parts.back();
  parts.pop_back();
  return std::max(at, comes);
}

Duration hour_of_start(const Streams& streams) {
  return Duration{static_cast<std::int64_t>(streams.of(calendar_key, Purpose::phase).uniform({}) * static_cast<double>(count_ns(week)))};
}

Instant Timeline::repaired(const Source& source, Instant from) const {
  const Mode& mode = modes_[source.mode];
  const Words words = streams_.of(source.key, Purpose::down_time).words({0, source.occurrence});
  if (mode.repair.people) from = later(from, wait_for(mode.repair.shift, (monday_ + (from - Instant{})) % week));
  const ForcedFault* fault = forced(source);
  return later(from, mode.duration.sample(fault != nullptr ? fault->duration_draw : to_unit(words[0])));
}

Timeline::Crew* Timeline::crew_of(const Source& source) {
  const std::size_t crew = crew_of_mode_[source.mode];
  return crew < crews_.size() ? &crews_[crew] : nullptr;
}

void Timeline::start(std::uint32_t index, Instant from) {
  Source& source = sources_[index];
  const Mode& mode = modes_[source.mode];
  const double up = mode.up_time.mean_s(), down = mode.duration.mean_s();
  const Words words = streams_.of(source.key, Purpose::initial_state).words({});
  if (to_unit(words[0]) * (up + down) < down) {
    Crew* crew = crew_of(source);
    source.ends = later(from, mode.duration.sample_residual(to_unit(words[1]), to_unit(words[2])));
    if (crew != nullptr && crew->free == 0) {
      crew->waiting.push_back(index);
      source.ends = never;
    } else if (crew != nullptr) {
      --crew->free;
    }
    source.pending = Change{source.ends, hit(source), mode.effect, Stage::end, source.mode, mode.extra_delay, mode.loss};
    if (mode.most_unavailable > 0 && !budget_->allows(source.element, mode.most_unavailable)) plan_next_fault(source, source.ends);
  } else {
    plan_fault(source, later(from, mode.up_time.sample_residual(to_unit(words[1]), to_unit(words[2]))));
  }
  schedule(index);
}

// How long before the start each mode begins, so that at the start it has forgotten that it began independent. A queue forgets within the time in
// which everything is repaired once, elements within a few of their lives: thirty of the one or ten of the other, and four weeks of calendar.
std::vector<Duration> Timeline::leads() const {
  std::vector<double> work(crews_.size(), 0), life(crews_.size(), 0);
  std::vector<double> repair_s(modes_.size()), life_s(modes_.size());
  for (std::size_t m = 0; m < modes_.size(); ++m) {
    const Repair& repair = modes_[m].repair;
    repair_s[m] = modes_[m].duration.mean_s() + (repair.people ? seconds(mean_wait(repair.shift)) : 0) + (repair.parts ? repair.parts->delivery.mean_s() : 0);
    life_s[m] = modes_[m].up_time.mean_s() + repair_s[m];
  }
  for (const Source& source : sources_) {
    const std::size_t crew = crew_of_mode_[source.mode];
    if (crew == crews_.size()) continue;
    work[crew] += repair_s[source.mode] / crews_[crew].free;
    life[crew] = std::max(life[crew], life_s[source.mode]);
  }
  std::vector<Duration> leads(modes_.size(), 0ns);
  for (std::size_t m = 0; m < modes_.size(); ++m) {
    if (!is_coupled(modes_[m])) continue;
    const std::size_t crew = crew_of_mode_[m];
    const bool alone = crew == crews_.size();
    const double forgets = std::min(30 * (alone ? repair_s[m] : work[crew]), 10 * (alone ? life_s[m] : life[crew]));
    leads[m] = from_seconds(std::min(forgets, 50 * seconds(year))) + (modes_[m].repair.people ? 4 * week : 0ns);
  }
  return leads;
}

void Timeline::warm_up() {
  for (const Mode& mode : modes_) {
    const auto known = std::find_if(crews_.begin(), crews_.end(), [&](const Crew& crew) { return crew.name == mode.repair.crew; });
    crew_of_mode_.push_back(static_cast<std::size_t>(known - crews_.begin()));
    if (mode.repair.crew.empty()) {
      crew_of_mode_.back() = modes_.size();
    } else if (known == crews_.end()) {
      SIM_CHECK(mode.repair.crews > 0, "a crew of nobody");
      crews_.push_back({mode.repair.crew, mode.repair.crews, {}});
    }
    SIM_CHECK(!mode.repair.parts || mode.repair.crew.empty(), "a crew that waits for parts");
    parts_.emplace_back(mode.repair.parts ? static_cast<std::size_t>(mode.repair.parts->spares) : 0);  // There since ever.
    SIM_CHECK(!is_coupled(mode) || can_be_repaired(mode.effect), "an effect that nobody repairs waits for a repair");
  }
  std::replace(crew_of_mode_.begin(), crew_of_mode_.end(), modes_.size(), crews_.size());
  const std::vector<Duration> lead = leads();
  for (const Source& source : sources_) early_ = std::max(early_, lead[source.mode]);
  monday_ = (hour_of_start(streams_) + week - early_ % week) % week;
  const auto has_limit = [&](std::uint32_t s) { return limits_[sources_[s].mode] > 0; };
  for (std::uint32_t s = 0; s < sources_.size(); ++s)
    if (!has_limit(s)) start(s, Instant{} + (early_ - lead[sources_[s].mode]));
  while (!due_.empty() && due_.front().first < Instant{} + early_) advance();
  if (budget_)
    for (const Change& recorded : active_) budget_->note(recorded);
  for (std::uint32_t s = 0; s < sources_.size(); ++s)
    if (!has_limit(s)) note_if_active(sources_[s]);
  // Work with a limit starts last, because it depends on what else is down.
  for (std::uint32_t s = 0; s < sources_.size(); ++s) {
    if (!has_limit(s)) continue;
    start(s, Instant{} + early_);
    note_if_active(sources_[s]);
  }
}

void Timeline::note_if_active(const Source& source) {
  if (source.pending.stage != Stage::end && source.pending.stage != Stage::widen) return;
  active_.push_back(source.pending);
  active_.back().at = Instant{};
  active_.back().stage = Stage::begin;
  if (budget_) budget_->note(active_.back());
  const Mode& mode = modes_[source.mode];
  if (mode.effect != Effect::cut_out || mode.duration.mean_s() <= seconds(widening)) return;
  active_.push_back(active_.back());  // Looked at while it lasts, it has long been two-way.
  active_.back().stage = Stage::widen;
}

std::vector<Change> changes_until(Instant horizon, const std::vector<Mode>& modes, const Site& site, const Streams& streams) {
  if (modes.empty()) return {};
  Timeline timeline(modes, {}, site, streams);
  std::vector<Change> changes = timeline.active();
  for (Change change = timeline.next(Instant{}); change.at < horizon; change = timeline.next(change.at)) changes.push_back(change);
  return changes;
}

}  // namespace nines::failure
