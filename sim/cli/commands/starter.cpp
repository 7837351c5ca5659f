#include "sim/cli/commands/starter.hpp"

namespace nines::scenarios {

const char* starter_scenario() {
  return R"yaml(# An example. Simulate it:                     nines run THIS-FILE
# All values and their sources:                nines validate THIS-FILE --explain
# Profiles, faults, distances and prices:      nines list
apiVersion: nines/v1
kind: Scenario
metadata:
  name: my-cluster
  question: "Does the cluster survive the loss of a zone?"

catalogs:
  prices: aws             # The prices for `nines cost THIS-FILE`. Use `none` for no prices.
  distances: aws          # Measured round-trip times between zones and regions.
  faults: public-cloud    # Failure modes with rates and durations. With `none`, only `faults:` below applies.

topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers:
      zones: us-east-1/*  # The nodes are distributed evenly over these zones.
      nodes: 3
      type: m6i.xlarge
      disk: {type: gp3, size: 64Gi}

cluster:
  profile: zeebe-8.9      # The timers and rules of a product and version. See `nines list profiles`.
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3          # Each partition has three replicas, and two of them must be up.
  spread: zone            # Pins the brokers to the zones in turn. `scheduler` only sets a spread constraint, and `node` ignores zones.
  load:
    processInstances: 100/s
    payload: 0.5KiB

# To change a failure mode of the catalogue:
# faults:
#   zone-outage: {rate: 0.15/year, duration: {lognormal: {median: 2.5h, sigma: 1.2}}}

simulation:
  years: 1                # The length of one replication.
  replications: 1000

# Your requirements. `nines run` exits with code 0 if all of them are met, and with code 4 if one fails.
expect:
  - uptime.all >= 99.9%             # Every partition accepts writes.
  - throughput.zone_lost >= 100/s   # The cluster sustains the load even if a zone is lost.
)yaml";
}

}  // namespace nines::scenarios
