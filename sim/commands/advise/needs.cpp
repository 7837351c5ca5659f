#include "sim/commands/advise/needs.hpp"

#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

void settle_product(Needs& needs, const Catalogs& catalogs) {
  const ProfileEntry* entry = catalogs.profile(needs.profile);
  needs.product = entry != nullptr ? entry->product : nullptr;
  if (const auto bytes = product_of(needs).batch_bytes(); bytes && !needs.start) needs.business.entry_bytes = *bytes;
  if (entry != nullptr && entry->footprint.retention > 0ns && entry->support.storages.empty() && needs.business.retention)
    needs.log_retention = std::exchange(needs.business.retention, std::nullopt);
}

const Product& product_of(const Needs& needs) {
  const ProfileEntry* built_in = needs.product == nullptr ? embedded_catalogs().profile(needs.profile) : nullptr;
  return product_or_default(built_in != nullptr ? built_in->product : needs.product);
}

double command_bytes_of(const Needs& needs) {
  return product_of(needs).counts_bytes ? static_cast<double>(needs.business.payload_bytes.value_or(needs.business.entry_bytes)) : 0;
}

std::string load_amount(double per_s, const Needs& needs) { return analysis::carried_said(per_s, command_bytes_of(needs)); }

bool is_camunda(const Needs& needs) { return product_of(needs).counts_instances(); }

const char* load_words(const Needs& needs) {
  const Product& product = product_of(needs);
  return product.counts_instances() ? "process instances" : product.words.appends.c_str();
}

LoadProfile profile_of(const Needs& needs) { return profile_of(needs.business, needs.load()); }

void settle_scope(Needs& needs, const VendorSupport& support) {
  if (needs.budget && !needs.business.brokers_only && !support.storages.empty()) needs.business.whole = true;
}

void settle_load(Needs& needs) {
  if (needs.business.load || needs.business.busiest_day) needs.per_s = profile_of(needs).busy_per_s;
  if (!needs.business.peak) return;
  Business at_peak = needs.business;
  at_peak.load = at_peak.peak;
  at_peak.busiest_day.reset();
  needs.peak_per_s = profile_of(at_peak, 0).busy_per_s;
}

namespace {

void add_assumed_places(const Needs& needs, std::vector<std::string>& all) {
  if (needs.has_own_sites()) {
    const std::vector<Premises::Machine>& machines = needs.premises.machines;
    if (!needs.lost_data) all.emplace_back("a daily backup");
    if (std::any_of(machines.begin(), machines.end(), [](const Premises::Machine& one) { return !one.has_speed; }))
      all.emplace_back("processors from about 2019");
    all.emplace_back(needs.premises.disk_price ? "fast SSDs" : "fast SSDs that are included in the machine prices");
    all.emplace_back("a dedicated host and dedicated disks for each machine (no shared hosts, no SAN)");
    if (needs.premises.sites.size() > 1) all.emplace_back("no redundant network links between the sites");
    all.emplace_back("typical prices for load balancers, backups and network links");
    all.emplace_back("typical on-premises failure rates");
    return;
  }
  all.emplace_back(needs.allows_more_regions() ? "regions connected by peering" : "one region");
  if (!needs.lost_data) all.emplace_back(needs.business.data_in.empty() ? "a daily backup in another region" : "a daily backup");
}

void add_assumed_process(const Needs& needs, std::vector<std::string>& all) {
  const Business& business = needs.business;
  if (business.process) all.insert(all.end(), business.process->assumptions.begin(), business.process->assumptions.end());
  const LoadProfile profile = profile_of(needs);
  if (!business.working_days && profile.days == Business::usual_working_days) all.push_back(fmt::format("{} working days per year", profile.days));
  if (!business.busy_hours && profile.hours < 24) all.push_back(fmt::format("{} busy hours per day", profile.hours));
  if (business.tasks) all.emplace_back("no child instances");
  if (business.covers_whole() && !business.retention) all.emplace_back("30 days of history");
  if (business.covers_whole() && !business.runs_for && !business.running) all.emplace_back("1 GiB of state in each partition");
  if (!business.payload_bytes)
    all.emplace_back(business.describes_process() ? "0.5 KiB of data in each process" : "0.5 KiB of data and one task in each process");
  else if (!business.describes_process())
    all.emplace_back("one task in each process");
}

}  // namespace

std::string newer_release_said(const Needs& needs) {
  return needs.start || needs.profile != Needs{}.profile ? "" : fmt::format("{} ({} is also supported)", needs.profile, newest_camunda);
}

std::vector<std::string> assumptions_of(const Needs& needs) {
  std::vector<std::string> all;
  if (!needs.per_s && !needs.peak_per_s) all.push_back("a load of " + load_amount(Needs::usual_load, needs));
  if (!needs.uptime && !needs.promise) all.push_back(analysis::shortest(100 * Needs::usual_uptime) + " % availability");
  const Product& product = product_of(needs);
  if (!needs.zones && !needs.has_own_sites())
    all.push_back("three zones" + (product.three_zones_by.empty() ? "" : " (" + product.three_zones_by + ')'));
  if (needs.start) return all;  // The scenario says the rest.
  if (std::string release = newer_release_said(needs); !release.empty()) all.push_back(std::move(release));
  add_assumed_places(needs, all);
  if (!needs.platform) all.emplace_back("Kubernetes");
  if (needs.clients.empty() && !needs.has_own_sites()) all.emplace_back("clients in the same region");
  if (needs.coverage.empty()) all.emplace_back("24x7 on-call staff");
  if (!needs.rebuild && rebuild_limit(needs)) all.push_back("a broker rebuild within " + analysis::exact_time_said(seconds(working_day)));
  if (product.counts_instances())
    add_assumed_process(needs, all);
  else if (!needs.business.payload_bytes)
    all.push_back(product.words.appends + " of " + analysis::shortest(static_cast<double>(needs.business.entry_bytes) / 1024) + " KiB");
  return all;
}

}  // namespace nines::scenarios
