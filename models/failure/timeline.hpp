// The catalogue as a failure source: every (mode, element) is an alternating renewal process on its own keyed draws, and scripted
// and recorded faults join in. A stop ends when its brokers have started (detail/starting.hpp).
// A failure source of your own needs only next(); see FailureSource.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/base/random.hpp"
#include "models/base/time.hpp"
#include "models/failure/change.hpp"
#include "models/failure/detail/budget.hpp"
#include "models/failure/detail/controllers.hpp"
#include "models/failure/detail/starting.hpp"
#include "models/failure/mode.hpp"
#include "models/failure/trace.hpp"

namespace nines::failure {

// When the brokers of one cluster are available again after a stop.
struct ReturnRules {
  Readiness readiness;
  // The other members apply to a broker that comes back empty.
  bool is_replaced = true;         // If false, it never joins again.
  std::optional<Law> replacing{};  // The time to remove the old member and add a new one. Absent: it joins under its old name.
  Shift shift{};                   // The working hours of those who do that.
  Duration refill{0};              // The time to receive the data after that.
  std::uint64_t key = 0;           // The key of the random numbers for `replacing`.
};

// What there is to fail, by name.
struct Site {
  std::vector<std::string> brokers, nodes, racks, zones, regions, clusters;
  std::vector<std::uint32_t> zone_region;  // Per zone its region.
  // Where a fault can grow to; `nowhere` where there is no such place. They may be left empty where no mode escalates.
  std::vector<std::uint32_t> rack_zone, node_rack, node_zone, broker_node, broker_cluster;
  // Per node its pool's name, and which of `pool_zones` it stands in. They may be left empty where no mode asks for pools.
  std::vector<std::string> node_pool, pool_zones;  // "spot/us-east-1/a": a pool in a zone in which it has nodes.
  std::vector<std::uint32_t> node_pool_zone, pool_zone_zone;
  // Beside the brokers: processes of one's own, and what others run; of each the component that it is an instance of.
  std::vector<std::string> processes, externals, process_component, external_component;
  std::vector<std::string> backbones{"backbone"};
  std::shared_ptr<const StartTable> starts{};     // What a timeline adds to each stop. Null: nothing.
  bool has_own_sites{};                           // A fault of the only hall of a site then hits the site.
  std::vector<ReturnRules> returns{};             // Per cluster. Empty: all have the defaults.
  std::vector<std::string> spot_regions{};        // Per region, the name of its spot machines: "spot/us-east-1".
  std::vector<std::uint32_t> node_spot_region{};  // Per node, its region if it is a spot machine, and otherwise `nowhere`.
  static constexpr std::uint32_t nowhere = 0xffffffff;
};

// The element of scope `to` that holds `element`; itself where there is none. See encloses().
Element enclosing(const Site& site, const Element& element, Scope to);

// What a fault of `mode` hits that begins on `element`: `whole` where it grows; a link that is cut one way is cut in either direction as often. `u`: uniform in (0, 1).
Element struck(const Mode& mode, const Element& element, const Element& whole, double u);

// The list of a kind; of a pair's kind, that of its ends.
const std::vector<std::string>& names_of(const Site& site, Scope scope);

// The element that one or two names mean; exists == false when nothing is called so.
struct Named {
  Element element;
  bool exists = false;
};
Named find_element(const Site& site, const std::vector<std::string>& names);

// What a mode can hit at this site, in the order in which the timeline numbers it: zones pair up within their region only, and a mode of some pools
// hits nothing of the others.
std::vector<Element> elements_of(const Site& site, const Mode& mode);

// How long before a planned stop the process is told, and how long TCP takes to turn a one-way cut into a two-way one (a retransmission
// time-out, RFC 6298; measured on etcd 3.4: about 0.2 s).
inline constexpr Duration notice = 500ms;
inline constexpr Duration widening = 200ms;

// How far into the week Instant{} is: uniform, and one for all who keep hours in a run.
Duration hour_of_start(const Streams& streams);

// A fault whose random numbers the caller chooses. Everything else is as for any fault of its mode: crews, parts, working hours and starts.
struct ForcedFault {
  std::uint16_t mode = 0;      // It must be neither planned nor recorded.
  std::size_t element = 0;     // Into elements_of().
  double duration_draw = 0.5;  // For Law::sample().
  double effect_draw = 0.5;    // For struck().
};

class Timeline {
 public:
  // Starts in the stationary state: what is down at Instant{} is in active(), with residual durations. Where repair couples elements (crews, hours
  // of work) that state has no simple law: they start earlier as if they were independent, long enough to forget it. Each timeline begins at an
  // instant of its own in the week.
  Timeline(const std::vector<Mode>& modes, const std::vector<ScriptedFault>& script, const Site& site, const Streams& streams,
           std::shared_ptr<const Trace> trace = nullptr);

  Change next(Instant now);
  // The same, unless the next change is at or after `limit`. Then `at` is never, and the timeline has not gone beyond the limit.
  Change next_before(Instant limit);
  // Moves the element's next fault to `at`, which must be the limit that next_before() has reached. Returns what the fault will hit. Does nothing if
  // the element has a fault of this mode already. A timeline can be forced only once.
  std::optional<Element> force(const ForcedFault& fault, Instant at);
  const std::vector<Change>& active() const { return active_; }  // What was going on at the start: begin, and widen of one-way cuts.
  std::uint64_t faults() const { return faults_; }               // Begun so far.
  std::vector<ControllerStep> controller_steps() const { return controllers_.steps(); }

 private:
  struct Source {
    Element element;
    Element whole;  // What its faults hit when they grow.
    std::uint16_t mode = 0;
    std::uint64_t key = 0;  // Of its random streams: mode and element by name.
    std::uint64_t occurrence = 0;
    Change pending;        // What happens next here.
    Instant ends = never;  // Of the fault that is going on; never while it waits for a crew.
    Duration waited{0};    // How long the budget has delayed the present occurrence.
  };
  struct Held {  // Planned work that waits for the budget.
    std::uint32_t source = 0;
    std::vector<Change> scripted;  // Its changes, latest first. Empty if the work is that of `source`.
  };
  struct Forced {
    ForcedFault fault;
    std::size_t source = 0;
    std::uint64_t occurrence = 0;
  };
  enum class From : std::uint8_t { nowhere, script, trace, modes, starts, controllers };
  struct Crew {
    std::string name;
    int free = 0;
    std::deque<std::uint32_t> waiting;  // Sources, first come first.
  };
  void start(std::uint32_t source, Instant from);  // In the stationary state of an element alone.
  void warm_up();
  void note_if_active(const Source& source);
  std::vector<Duration> leads() const;  // By mode.
  void add_script(const std::vector<ScriptedFault>& script, const Site& site);
  Change take(Instant at, From from);  // The upcoming change of the script, the trace or the modes.
  std::uint32_t take_due();            // The source whose pending change is the earliest. It is no longer scheduled.
  Change advance();                    // The next change of a source, in time since the warm-up's start.
  void begin_fault(std::uint32_t source, Instant at);
  void end_fault(std::uint32_t source, Instant at);
  Instant part_for(const Source& source, Instant at);
  Instant repaired(const Source& source, Instant from) const;  // When the fault that is going on ends, if its repair may begin.
  Crew* crew_of(const Source& source);
  void sort_script();
  void end_replaced(const Change& end);
  std::pair<Instant, From> upcoming() const;
  void plan_next_fault(Source& source, Instant ended);
  void set_limits(const std::vector<ScriptedFault>& script, const Site& site);
  bool must_wait(const Change& change) const;
  void apply_budget(Instant limit);
  const ForcedFault* forced(const Source& source) const;  // Null unless its present fault is the forced one.
  void release(Instant at);
  void plan_fault(Source& source, Instant from);
  Element hit(const Source& source) const;  // By the fault that is beginning.
  void schedule(std::uint32_t source);

  std::vector<Mode> modes_;
  std::vector<Source> sources_;
  std::vector<Crew> crews_;
  std::vector<std::vector<Instant>> parts_;  // Per mode: when the parts come, or came, that nobody has taken. A heap, the earliest first.
  std::vector<std::size_t> crew_of_mode_;    // Into crews_; its size for none.
  std::vector<int> limits_;                  // Per Change::mode: its most_unavailable.
  std::optional<DisruptionBudget> budget_;   // Absent if nothing has a limit.
  std::deque<Held> held_;                    // First come, first served.
  Duration early_{0};                        // The warm-up: sources count their time from so long before the start.
  Duration monday_{0};                       // Into the week, at the start of the warm-up.
  std::vector<Change> active_;
  std::vector<Change> script_;  // Sorted, latest first.
  Controllers controllers_;     // Their changes join script_.
  Replay replay_;
  Streams streams_;
  Starting starting_;
  // The instant of each source's pending change, with the source's index. Sources count their time from `early_` before the start.
  std::vector<std::pair<Instant, std::uint32_t>> due_;  // A heap, the earliest first.
  std::uint64_t faults_ = 0;
  std::optional<Forced> forced_;
};

// All changes of the modes' random faults before `horizon`, beginning with those that go on at the start.
std::vector<Change> changes_until(Instant horizon, const std::vector<Mode>& modes, const Site& site, const Streams& streams);

}  // namespace nines::failure
