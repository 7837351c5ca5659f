#include "sim/commands/explain/protect.hpp"

#include "sim/commands/explain/variants.hpp"

namespace nines::scenarios {

std::optional<Protection> protection_of(const Variants& variants, std::size_t cluster) {
  const Scenario& scenario = variants.base().scenario();
  Protection protection{.what = {}, .settings = {}, .now = site_loss_of(variants.base().world(), cluster), .then = {}};
  if (protection.now.per_year <= 0) return std::nullopt;
  if (protection.now.loses_backups) {
    protection.what = "keep backups in another region";
    protection.settings.push_back({"operations.backup.place", "another-region"});
  } else if (!protection.now.loses_at_most_s) {
    protection.what = "back up the data to another region every day";
    protection.settings.push_back({"operations.backup", "{every: 24h}"});
  }
  if (!scenario.operations || !scenario.operations->standby) {
    protection.what += protection.what.empty() ? "prepare a recovery plan for another region" : ", and prepare a recovery plan";
    protection.settings.push_back({"operations.standby", "{}"});
  }
  if (protection.settings.empty()) return std::nullopt;
  const auto changed = variants.with(protection.settings, cluster);
  if (!changed) return std::nullopt;
  protection.then = site_loss_of(changed->world(), cluster);
  if (!protection.then.loses_at_most_s) return std::nullopt;
  protection.per_month = variants.extra_price(*changed);
  return protection;
}

std::optional<Protection> protection_of(const Scenario& scenario, std::size_t cluster, const Reread& reread) {
  return protection_of(Variants(Evaluator().evaluate(scenario), {}, reread), cluster);
}

}  // namespace nines::scenarios
