// The procedures that a platform runs by itself: rolling updates and the replacement of nodes. They see only which brokers and zones are down, and
// they act by causing and ending faults. So they are part of the timeline, where their stops count against the disruption budget. Their types are
// listed in controllers.cpp only.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "models/base/random.hpp"
#include "models/failure/change.hpp"

namespace nines::failure {

struct Site;

// A step of a procedure that a script has started.
struct ControllerStep {
  enum class What : std::uint8_t {
    update_begins,
    update_ends,
    pods_evicted,     // The platform has given up the node.
    spare_taken,      // The pods get a node that was running already.
    no_machine,       // No new machine starts now, or the zone is out.
    machine_runs,     // The new node has joined.
    volume_detached,  // By force.
    node_replaced,    // The volumes are attached, and the brokers start.
  };
  Instant at;
  What what = What::update_begins;
  Element element;  // The cluster or the node.
};

// Whether the scripted fault starts a rolling update of a whole cluster.
bool starts_update(const ScriptedFault& fault, const std::vector<Mode>& modes, const Site& site);

class Controllers {
 public:
  Controllers();
  // `active` is what is going on at the start.
  Controllers(const std::vector<Mode>& modes, const std::vector<ScriptedFault>& script, const Site& site, const Streams& streams,
              const std::vector<Change>& active);
  Controllers(const Controllers& other);
  Controllers(Controllers&&) noexcept;
  Controllers& operator=(const Controllers& other);
  Controllers& operator=(Controllers&&) noexcept;
  ~Controllers();

  Instant due() const { return due_; }
  void observe(const Change& change);
  // Does what is due. Appends the changes that follow from it; none is earlier than due() was.
  void act(std::vector<Change>& changes);
  std::vector<ControllerStep> steps() const;  // By instant.

 private:
  struct State;
  void update_due();

  std::unique_ptr<State> state_;  // Null if no mode has a procedure.
  Instant due_ = never;
};

}  // namespace nines::failure
