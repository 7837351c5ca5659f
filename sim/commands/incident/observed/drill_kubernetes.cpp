// Paths in the comments are those of chaos-mesh/chaos-mesh at v2.8.3.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "models/world/site.hpp"
#include "sim/commands/incident/observed/drill_steps.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

// Chaos Mesh skips a pod that does not exist (pkg/selector/pod/selector.go), so `get` comes first. It refuses
// another `spec` for an object (api/v1alpha1/zz_generated.chaosmesh.go), so `delete` removes the last drill.
// AllInjected stays false if nothing was selected (controllers/common/condition/controller.go).
constexpr const char* chaos_form = R"(This needs Chaos Mesh 2.8. {names}
{where}Save the manifest as `nines-drill.yaml`.

```yaml
apiVersion: chaos-mesh.org/v1alpha1
kind: {kind}
metadata: {{name: nines-drill, namespace: NAMESPACE}}
spec:
{action}
  mode: all
  selector:
    pods:
      NAMESPACE: [{listed}]
```

Check that these pods are the victims, and that they run where you expect them. Then start the drill.
The commands stop if a pod does not exist, and they remove any earlier drill.

```sh
kubectl -n NAMESPACE get pod -o wide {pods} &&
  kubectl -n NAMESPACE delete podchaos,networkchaos nines-drill --ignore-not-found &&
  kubectl create -f nines-drill.yaml &&
  kubectl -n NAMESPACE wait --for=condition=AllInjected --timeout=60s -f nines-drill.yaml
```

{note}
To abort, and to clean up afterwards, run `kubectl delete -f nines-drill.yaml`.
)";

constexpr const char* freeze_on_node =
    R"(Chaos Mesh cannot freeze a process. Run the commands for Linux on the node of {}, with the process ID
that the server has on that node. {}Use a shell on the node itself, because a job in a debug container
ends with that container. If a liveness probe fails meanwhile, Kubernetes restarts the server, and the fault
ends early.
)";

struct ChaosAction {
  const char* kind;
  std::string spec, note;
  bool names_container = false;
};

ChaosAction chaos_action(const Drill& drill, const std::string& container) {
  const failure::EffectTraits does = traits(drill.effect);
  // The controller ends it, counted from its creation (controllers/common/desiredphase/controller.go).
  const std::string duration = fmt::format("\n  duration: {:.0f}s", drill.fault_s());
  const std::string ends = "Chaos Mesh ends the fault by itself, even if you lose your connection.";
  // Without a target, it drops all packets of eth0 (controllers/chaosimpl/networkchaos/partition/impl.go).
  if (drill.symptom() == world::Symptom::silence)
    return {
        "NetworkChaos", "  action: partition\n  direction: both" + duration,
        fmt::format("This drops all packets of the pods, unless they use `hostNetwork`.{}\n"
                    "The node stays ready, so only the pod's own probe can remove the pod from a Service.\n"
                    "{}",
                    does.stops ? " To clients and peers this looks like a dead\n"
                                 "machine, but the process keeps running, so its restart is not tested."
                               : "",
                    ends)};
  // It swaps the images, so the kubelet stops the containers (controllers/chaosimpl/podchaos/podfailure).
  if (does.planned)
    return {"PodChaos", "  action: pod-failure" + duration,
            "This swaps the pod's images for one that does nothing, so the server gets SIGTERM and stays "
            "down.\n" +
                ends};
  // It sends SIGKILL (pkg/chaosdaemon/crclients). pod-kill deletes the pod, which sends SIGTERM.
  return {
      "PodChaos", "  action: container-kill\n  containerNames: [" + container + ']',
      fmt::format(
          "This kills the server once, with SIGKILL. Kubernetes restarts its container at once, so the "
          "server is not down for\n"
          "{:.0f} s. In the comparison below, set `--for` to the time that the restart took (at least 5 s).",
          drill.fault_s()),
      true};
}

// Without Helm values, each region is assumed to have one StatefulSet, whose pods count from 0.
std::string pod_of(std::size_t broker, const std::vector<RegionId>& regions, const DrillPods& pods) {
  if (!pods.names.empty()) return pods.names[broker];
  return fmt::format("STATEFULSET-{}", std::ranges::count(std::span(regions).first(broker), regions[broker]));
}

const char* names_said(const DrillPods& pods, const ChaosAction& action) {
  if (!pods.names.empty())
    return "Replace `NAMESPACE`. The pod names match the Helm values that `--helm` writes.";
  return action.names_container ? "Replace `NAMESPACE`, `CONTAINER` and the names of the pods."
                                : "Replace `NAMESPACE` and the names of the pods.";
}

}  // namespace

std::string kubernetes_steps(const Drill& drill, const Played& played,
                             const std::vector<std::size_t>& victims, const DrillPods& pods) {
  std::vector<RegionId> regions;
  for (const BrokerId broker : played.world.services.clients[played.incident.cluster].brokers)
    regions.push_back(world::region_of(played.world, broker));
  std::vector<std::string> names;
  names.reserve(victims.size());
  for (const std::size_t victim : victims) names.push_back(pod_of(victim, regions, pods));
  const std::string region =
      analysis::escaped(played.world.topology.regions[regions[victims.front()].index()].name);
  const std::string where =
      played.world.topology.regions.size() > 1 ? "Use the Kubernetes cluster in " + region + ". " : "";
  if (drill.symptom() == world::Symptom::standstill)
    return fmt::format(
        freeze_on_node,
        pods.names.empty() ? "each victim" : '`' + fmt::to_string(fmt::join(names, "`, `")) + '`', where);
  const ChaosAction action = chaos_action(drill, pods.names.empty() ? "CONTAINER" : pods.container);
  return fmt::format(chaos_form, fmt::arg("names", names_said(pods, action)), fmt::arg("where", where),
                     fmt::arg("kind", action.kind), fmt::arg("action", action.spec),
                     fmt::arg("listed", fmt::to_string(fmt::join(names, ", "))),
                     fmt::arg("pods", fmt::to_string(fmt::join(names, " "))), fmt::arg("note", action.note));
}

}  // namespace nines::scenarios
