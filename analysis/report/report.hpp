// An answer as text: a table for people, JSON for programs, CSV for spreadsheets, Markdown for pull requests. Every number carries its
// unit, its limits and its method; what was never seen prints as a bound in every one of them, never as 100 % or infinity.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/detail/disasters.hpp"
#include "analysis/report/detail/product_facts.hpp"
#include "analysis/report/detail/survival.hpp"
#include "analysis/stats/decision.hpp"
#include "analysis/stats/detail/alarm.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/stats/provenance.hpp"
#include "analysis/stats/self_check.hpp"
#include "models/base/result.hpp"

namespace nines::analysis {

// What became of one line of `expect:`.
struct Expectation {
  std::string text;  // "uptime.all >= 99.95%"
  Verdict verdict = Verdict::undecided;
  std::string because;  // "the whole interval lies above"
  Place place{};        // Where the line stands.
  std::string guess{};  // "99.91 to 99.998 %": what is plausible, where it passed and the catalogue's ranges reach beyond the bound.
  // These three are not known for the points of a sweep.
  std::string metric{};           // Without the name of its cluster.
  double limit{};                 // In the metric's unit.
  std::optional<double> value{};  // Absent if the metric has only a bound.
  bool operator==(const Expectation& other) const {
    return text == other.text && verdict == other.verdict && because == other.because && place.file == other.place.file &&
           place.line == other.place.line && place.column == other.place.column;
  }
};

// Something that may change a verdict, and that was not judged.
struct Omission {
  // Journals store these numbers.
  enum class Kind : std::uint8_t {
    part_of_product,  // The model covers only a part of the product.
    unread,           // The import has not read a setting, or a file that the user's files refer to.
    whole,            // Each cluster meets a requirement, and all together may not.
  };
  Kind kind = Kind::unread;
  Wording words;  // What the model covers, the name of the setting, or a sentence on all clusters.
  Place place{};
};

// What a verdict rests on.
struct VerdictScope {
  std::vector<std::string> clusters{};
  std::vector<std::string> judged{};  // The requirements.
  bool is_of_each_cluster = false;    // Some requirement was applied to each of several clusters.
  std::vector<Omission> left_out{};
  std::vector<std::string> assumed{};     // Inputs that the user's files do not give: "machine m6i.xlarge".
  std::vector<std::string> decided_by{};  // A sentence for each outcome that a plausible other assumption would turn.
  double clients_take_s = 0;              // The longest wait of clients or job workers, if it exceeds a recovery target that is met.
  double missed_by_requests = 0;          // An availability target that the uptime meets and the share of successful requests does not.
};

// What an answer is about, for its first lines.
struct Subject {
  struct Cluster {
    std::string name;
    std::size_t brokers = 0, partitions = 0, copies = 0, nodes = 0, zones = 0;
    std::vector<std::string> regions;
    double demand_per_s = 0;     // Of what `commands` says; 0: no load is given.
    std::string commands;        // "process instances"
    bool may_lose_data = false;  // Some failure of the model can.
    // The place in which all brokers stand and that may be lost for good; empty where there is none, or no failure takes it.
    std::string site{};
    double site_losses_per_year = 0;
    double site_takes_s = 0;                 // From then until it runs elsewhere, on average.
    std::optional<double> backup_every_s{};  // Of the last copy that is not lost with the site; nothing: there is none.
    bool loses_backups = false;              // With the site.
    bool has_fragile_storage = false;        // The loss of one zone stops its secondary storage.
    bool is_task_assumed = false;            // The load is of process instances, and nobody has said that they have more than one task.
    ProductWords words{};
    bool is_one_group = false;                  // The product has no partitions.
    std::optional<ProductEvidence> evidence{};  // Absent if the cluster has no profile of a catalogue.
    std::optional<UnsyncedWrites> unsynced{};   // Absent if writes are on disk before they are acknowledged.
    bool is_part_of_site = false;               // The loss of one of several regions loses the data already.
    bool may_keep_data = false;                 // A minority of the replicas survives that.
    // The layout of brokers and replicas that the figures describe.
    enum class Layout : std::uint8_t {
      certain,      // Chance has no say in whether it survives a zone.
      pinned,       // It survives a zone only because the brokers are pinned, which Kubernetes does not do by itself.
      median,       // Of those that the scheduler may choose.
      one_of_many,  // One random placement of the replicas.
    } layout = Layout::certain;
    std::optional<Unsealing> unsealing{};  // Absent unless people unseal its processes.
    std::size_t learners = 0;              // Of each partition, in addition to `copies`.
    std::size_t witnesses = 0;             // They are among `copies`.
    Disasters disasters{};
    bool is_history_unknown = false;  // A restore begins with a secondary storage whose size the scenario does not give.
    bool has_lone_optimize = false;   // It runs in one of several regions, and a failover does not move it.
    std::optional<SurvivedFailures> survives{};
    bool is_keep_alive_assumed = false;  // No source says when its clients leave a silent server.
    bool is_load_assumed = false;        // It was imported from files that name none.
    std::optional<InSyncFacts> in_sync{};
    double command_bytes = 0;                // Above 0, throughput is said in bytes a second.
    std::string clients{}, short_clients{};  // Their library and its settings. Empty without a library.
    Wording standby{};                       // What feeds its hot standby, and when people use it.
    double peak_per_s = 0;                   // 0: the scenario names none above its load.
    double assumed_readiness_s{};            // How long rolling updates wait for each broker, if that is assumed; otherwise 0.
  };
  std::vector<Cluster> clusters;
  std::string price;                  // "652 USD", "at least 652 USD"; empty where there is no bill.
  std::string price_of;               // "a month, without licence; machines 420, traffic 144"
  std::optional<double> asked_level;  // The service level that was asked about.
  // Where the clients are. `anywhere`: no failure mode makes a difference between them.
  enum class Clients : std::uint8_t { anywhere, inside, outside } clients = Clients::anywhere;
  bool nothing_fails = false;         // Simulated bounds then only tell how long it was simulated.
  std::string on_call{};              // When people repair: "24x7". Empty if it is not known.
  std::string price_lacks{};          // The part of `price_of` that names what is not on the bill: ", without licence".
  bool keeps_programs_apart = false;  // Replicas of a program have only two nodes. Without a rule, the first drain leaves them on one.
  VerdictScope scope{};               // The part that needs no figures. verdict_of() adds the rest.
};

struct Report {
  Provenance provenance;
  Metrics metrics;
  std::vector<Expectation> expectations;
  std::vector<SelfCheck> self_checks;  // By cluster; empty where there is only one method.
  std::vector<std::string> warnings;   // Sentences; below the table.
  std::optional<double> wall_s;        // Only people see it: outputs for programs are the same bytes every time.
  Subject subject{};
  std::vector<Alarm> alarms{};  // They must be read before the figures are relied on.
  // By cluster: the share of all requests that each failure mode fails. Empty unless years were simulated that have these sums.
  std::vector<std::map<std::string, double>> request_losses{};
  // The metrics as they would be if the design had none of the problems in its alarms. Empty if these change no figure. No output shows them.
  Metrics without_problems{};
};

enum class Color : std::uint8_t { off, on };

// All figures as a table, or only the sections called so (see metric_sections(); "causes", "checks").
std::string figures(const Report& report, Color color, const std::vector<std::string>& sections = {});
std::string json(const Report& report);
std::string csv(const Report& report);

}  // namespace nines::analysis
