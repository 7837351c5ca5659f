#include "sim/commands/advise/site_plans.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/figures/site_loss.hpp"

namespace nines::scenarios {
namespace {

class SitePlanner {
 public:
  SitePlanner(const Needs& needs, const Offer& offer, const Catalogs& catalogs, Choices& choices)
      : needs_(needs), offer_(offer), catalogs_(catalogs), choices_(choices) {}

  void check(std::size_t index) {
    const auto scenario = first_at(index);
    if (!scenario) return;
    Site& site = choices_.sites[index];
    const world::Options world = to_world(*scenario);
    for (const Excess& excess : excesses_of(*scenario, world, choices_.cluster)) {
      if (excess.subject == "election_timeout" && !needs_.start) {
        const double least_s = least_election_timeout(scenario->clusters[choices_.cluster], world, choices_.cluster).seconds;
        site.election_timeout = from_seconds(std::ceil(least_s));
      } else if (excess.subject != "arm" && excess.subject != "iops" && excess.subject != "replication") {  // These depend on the design.
        site.unsupported += (site.unsupported.empty() ? "" : ". ") + excess.sentence;
        site.unsupported_subjects.push_back(excess.subject);
      }
    }
  }

  void plan(std::size_t index, const InstallationSizer& sizer) {
    const auto first = first_at(index);
    if (!first) return;
    Site& site = choices_.sites[index];
    const world::Options world = to_world(*first);
    const auto loss = disasters_of(world, choices_.cluster).destruction;
    const bool depends_on_backups = loss && std::isfinite(loss->loses_s) && loss->loses_s >= seconds(Needs::usual_lost_data);
    if (!depends_on_backups && site.regions.size() > 1) return;
    const bool is_too_late = needs_.recovery && site_loss_of(world, choices_.cluster).elsewhere_s > seconds(*needs_.recovery);
    const bool is_too_old = depends_on_backups && needs_.may_lose() < 2 * least_backup_time;
    site.misses_objectives = site.regions.size() == 1 && (is_too_late || is_too_old);
    const bool may_add_nodes = needs_.recovery && !site.misses_objectives && !site.has_standby() && is_site_allowed(site, needs_);
    for (std::size_t layout = 0; layout < choices_.layouts.size(); ++layout) {
      if (choices_.layouts[layout].site != index) continue;
      if (may_add_nodes) add_storage_nodes(layout, *needs_.recovery, sizer);
      if (!depends_on_backups || !needs_.lost_data || is_too_old) continue;
      if (const auto scenario = of_layout(layout))
        choices_.layouts[layout].backup_every = longest_backup_interval(*scenario, *needs_.lost_data).value_or(0s);
    }
  }

 private:
  Result<Scenario> of_layout(std::size_t layout) const {
    return scenario_of(needs_, offer_, choices_.design(layout * choices_.machines.size() * choices_.disks.size()), catalogs_);
  }

  std::optional<Scenario> first_at(std::size_t site) const {
    for (std::size_t layout = 0; layout < choices_.layouts.size(); ++layout)
      if (choices_.layouts[layout].site == site)
        if (auto scenario = of_layout(layout)) return std::move(*scenario);
    return std::nullopt;
  }

  // Each node of the storage restores its own part of the history, so more of them are faster.
  void add_storage_nodes(std::size_t index, Duration rto, const InstallationSizer& sizer) {
    Arrangement& layout = choices_.layouts[index];
    if (!layout.installation || choices_.installations[*layout.installation]->has_programs_on_brokers()) return;
    const auto scenario = of_layout(index);
    const std::optional<History> history = scenario ? scenario->clusters[choices_.cluster].history : std::nullopt;
    if (!history) return;
    const analysis::Metrics metrics = recovery_metrics(to_world(*scenario), choices_.cluster, "");
    const analysis::Metric* takes = analysis::find(metrics, analysis::named::rto);
    if (takes == nullptr || takes->high <= seconds(rto)) return;
    const Duration room = history->restore_time() - from_seconds(takes->high.value_or(0)) + rto - 1s;
    if (room <= 0s) return;
    const Installation larger = sizer.on_own_nodes(choices_.sites[layout.site], room);
    if (larger.is_too_small()) return;
    layout.installation = choices_.installations.size();
    choices_.installations.push_back(std::make_shared<const Installation>(larger));
  }

  const Needs& needs_;
  const Offer& offer_;
  const Catalogs& catalogs_;
  Choices& choices_;
};

}  // namespace

void check_sites(const Needs& needs, const Offer& offer, const Catalogs& catalogs, Choices& choices) {
  for (std::size_t site = 0; site < choices.sites.size(); ++site) SitePlanner(needs, offer, catalogs, choices).check(site);
}

void plan_recovery(const Needs& needs, const Offer& offer, const Catalogs& catalogs, const InstallationSizer& sizer, Choices& choices) {
  for (std::size_t site = 0; site < choices.sites.size(); ++site) SitePlanner(needs, offer, catalogs, choices).plan(site, sizer);
}

}  // namespace nines::scenarios
