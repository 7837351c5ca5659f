#include "analysis/stats/legend.hpp"

namespace nines::analysis {

void Legend::write(ByteWriter& out) const {
  for (const auto* names : {&metrics, &modes, &causes}) {
    out.number(names->size());
    for (const std::string& name : *names) out.text(name);
  }
  out.number(capabilities.size());
  for (const Capability& capability : capabilities) {
    out.text(capability.name);
    out.number(capability.cluster ? *capability.cluster + 1 : 0);
  }
  out.number(failing_over.size());
  for (const std::uint32_t cluster : failing_over) out.number(cluster);
}

Legend Legend::read(ByteReader& in) {
  Legend legend;
  for (auto* names : {&legend.metrics, &legend.modes, &legend.causes})
    for (std::size_t left = in.count(1); left > 0; --left) names->emplace_back(in.text());
  for (std::size_t left = in.count(2); left > 0; --left) {
    Capability& capability = legend.capabilities.emplace_back();
    capability.name = in.text();
    if (const std::uint64_t number = in.number(); number > 0) capability.cluster = static_cast<std::uint32_t>(number - 1);
  }
  for (std::size_t left = in.count(1); left > 0; --left) legend.failing_over.push_back(static_cast<std::uint32_t>(in.number()));
  return legend;
}

}  // namespace nines::analysis
