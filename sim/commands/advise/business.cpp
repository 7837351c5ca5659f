#include "sim/commands/advise/detail/business.hpp"

#include <algorithm>

namespace nines::scenarios {
namespace {

constexpr double seconds_a_day = 86'400;

}  // namespace

bool Business::has(std::string_view component) const { return std::find(with.begin(), with.end(), component) != with.end(); }

double instances_per_s(const StatedLoad& load, const Business& business) {
  if (load.counts_bytes) return load.count / load.unit_s / static_cast<double>(business.payload_bytes.value_or(business.entry_bytes));
  return load.count / load.unit_s / (load.counts_tasks ? std::max(1.0, business.tasks_each()) : 1);
}

LoadProfile profile_of(const Business& business, double per_s) {
  if (business.load) per_s = instances_per_s(*business.load, business);
  const double unit_s = business.load ? business.load->unit_s : 1;
  const bool is_by_day = unit_s >= seconds_a_day || business.busiest_day;
  const bool has_office_hours = is_by_day && (business.covers_whole() || business.busiest_day || business.busy_hours || business.working_days);
  LoadProfile profile;
  profile.hours = business.busy_hours.value_or(has_office_hours ? Business::usual_busy_hours : profile.hours);
  profile.days = business.working_days.value_or(has_office_hours && unit_s > seconds_a_day ? Business::usual_working_days : profile.days);
  const double busy_s = profile.hours * 3600;
  profile.per_day = unit_s < seconds_a_day ? per_s * busy_s : unit_s > seconds_a_day ? per_s * seconds(year) / profile.days : per_s * seconds_a_day;
  if (business.busiest_day && !business.load) profile.per_day = *business.busiest_day;
  const bool is_constant = unit_s < seconds_a_day ? !business.busiest_day : !has_office_hours;
  profile.busy_per_s = is_constant ? per_s : std::max(profile.per_day, business.busiest_day.value_or(0)) / busy_s;
  return profile;
}

double running_instances(const Business& business, const LoadProfile& profile) {
  if (business.running || !business.runs_for) return business.running.value_or(0);
  const double runs_s = seconds(*business.runs_for);
  return std::max(profile.per_day * runs_s / seconds_a_day, profile.busy_per_s * std::min(runs_s, profile.hours * 3600));
}

}  // namespace nines::scenarios
