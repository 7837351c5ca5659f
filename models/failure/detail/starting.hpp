// Lengthens each stop by the start of its brokers (start.hpp). To their groups they are down until then, so sleeping groups stay asleep.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "models/base/random.hpp"
#include "models/failure/change.hpp"
#include "models/quorum/detail/write_rule.hpp"

namespace nines::failure {

// Whether brokers start from their own disks after such a fault. A replica without its data gets them by the protocol, which is simulated.
constexpr bool is_followed_by_start(Effect effect) { return traits(effect).stops && !traits(effect).damages_disks(); }

// Whether brokers run on during such a fault, and miss what their partitions write.
constexpr bool is_followed_by_snapshot(Effect effect) { return effect == Effect::cut || effect == Effect::cut_out || effect == Effect::pause; }

// Whether processes that start sealed after this mode's faults wait for working hours at that point. Other unplanned faults have waited already, as
// repairs by people. That gives a stop the same distribution of its length, and the solver knows how such waits overlap.
inline bool waits_to_be_unsealed(const Mode& mode) { return traits(mode.effect).crashes() && (mode.recorded || !mode.repair.people); }

// The steps of a start for each element that holds brokers.
struct StartTable {
  struct Entry {
    StartSteps steps;
    std::vector<std::uint32_t> brokers{};
  };
  using Entries = std::array<std::vector<Entry>, scope_count>;  // By scope and index. Empty for scopes that are no places.
  // Only where processes start sealed: then a start depends on the kind of the stop and on the hour.
  struct Seals {
    Entries planned;          // People are there already.
    Entries emptied;          // The data come by the protocol, so only the seal is left.
    Shift shift;              // Of those who hold the keys.
    std::vector<bool> waits;  // By mode: see waits_to_be_unsealed().
  };
  Entries entries;
  std::vector<std::vector<std::uint32_t>> partitions;  // The brokers of each partition.
  std::vector<std::vector<std::uint32_t>> of_broker;   // Into `partitions`.
  bool begins_with_snapshot = false;                   // If false, the snapshots of each run have a random phase.
  std::optional<Seals> seals{};
  Entries behind{};                         // After a cut or a pause, only a snapshot takes time. An element that takes a quorum has no brokers here.
  std::optional<Entries> clean{};           // After a planned stop, if brokers scan their logs after other stops.
  std::vector<quorum::WriteRule> writes{};  // For each of `partitions`. Empty: all need a majority.

  // The brokers that must run for the partition to accept writes.
  std::size_t needed_in(std::size_t partition) const {
    const quorum::WriteRule rule = writes.empty() ? quorum::WriteRule{} : writes[partition];
    return static_cast<std::size_t>(rule.needed(static_cast<int>(partitions[partition].size())));
  }
  // Null if no start follows a fault with this effect there.
  const Entry* find(const Element& element, Effect effect) const;
};

class Starting {
 public:
  Starting() = default;  // Starts take no time.
  // The modes from `first_scripted` on are scripted faults. Their starts depend on the other stops: brokers miss nothing while their partitions have no
  // quorum. Random faults are independent of each other, as the solver needs it.
  Starting(std::shared_ptr<const StartTable> table, const Streams& streams, std::size_t first_scripted, std::size_t scripted);

  // The start of the brokers inside `element` if they alone were down from `stopped` until their processes ran again at `back`.
  Start of(const Element& element, Instant stopped, Instant back, Effect effect = Effect::stop) const;

  // Takes the changes of a source in order of time. Sets Change::start of a change that ends a stop, and returns true if it keeps that change for later.
  bool delays(Change& change);
  Instant upcoming() const { return delayed_.empty() ? never : delayed_.back().at; }
  Change take();  // The end that is due at upcoming().

 private:
  struct Stop {
    Element element;
    std::uint16_t mode = 0;
    Instant since;
    Duration without_quorum{0};
  };
  double age_s(const StartSteps& steps, Instant at) const;
  Start after_script(const Stop& stop, const StartTable::Entry& entry, Instant back) const;
  Duration wait_for_keys(const Change& end, const StartTable::Entry& entry) const;
  void count(const Change& change);
  std::size_t fewest_running(const StartTable::Entry& entry) const;
  bool lacks_quorum(const StartTable::Entry& entry) const;
  std::size_t running_in(std::uint32_t partition) const;

  std::shared_ptr<const StartTable> table_;
  double phase_ = 0;    // A share of the period.
  Duration monday_{0};  // The first instant, counted from the start of its week.
  std::size_t first_scripted_ = 0;
  std::vector<Stop> stops_;      // Those whose processes do not run yet.
  std::vector<Change> delayed_;  // Latest first.
  std::vector<int> down_;        // Per broker: the faults that keep it down. Empty without a script.
  Instant counted_{};            // Stop::without_quorum is up to date until then.
};

}  // namespace nines::failure
