#include "scenarios/reader/schema/resolve/resolve.hpp"

namespace nines::scenarios {

void resolve_flow(const std::optional<FlowDocument>& written, const ProfileEntry& entry, Cluster& cluster, Context& context) {
  cluster.flow = entry.flow;
  if (written && written->requests.given) cluster.flow.requests = *written->requests;
  if (written && written->writes.given) cluster.flow.writes = *written->writes;
  for (const Explanation& value : entry.flow_explanations) {
    const bool is_requests = value.path.starts_with("requests");
    if (written && (is_requests ? written->requests.given : written->writes.given)) continue;
    context.explain_default(cluster.path + ".flowControl." + value.path, value.value, value.source);
  }
}

}  // namespace nines::scenarios
