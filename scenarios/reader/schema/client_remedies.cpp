#include "scenarios/reader/schema/client_remedies.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "models/clients/departures.hpp"

namespace nines::scenarios {
namespace {

constexpr double one_of_three = 1.0 / 3;

ClientWait client_wait(const clients::Rules& rules, const clients::Disruption& disruption) {
  const clients::Departures departures(rules, disruption);
  const clients::WorkerWait workers = clients::wait_of_workers(rules, disruption);
  const Duration all = std::max(departures.last(), workers.longest);
  return {departures.last(), all, std::max(departures.latest(), workers.longest + workers.beyond) > all};
}

double mean_stay_s(const ClientChoice& choice) { return clients::Departures(rules_of(choice), {.servers = one_of_three}).stayed_s(clients::forever); }

// Options that are shorter already keep their values.
std::optional<ClientRemedy> applied_remedy(const ClientLibrary::Remedy& remedy, ClientChoice choice) {
  std::string title = choice.library->title;
  std::vector<std::string> steps;
  if (!remedy.library.empty()) {
    const auto other = std::ranges::find(choice.others, remedy.library, &ClientLibrary::name);
    if (other == choice.others.end()) return std::nullopt;
    choice.name = remedy.library;
    choice.library = *other;
    choice.options.clear();
    steps.push_back(remedy.by);
    title = title.substr(0, title.find(" ("));  // The protocol in brackets no longer applies.
  }
  for (const auto& [name, value] : remedy.options) {
    const ClientLibrary::Option* option = choice.library->option(name);
    if (option == nullptr || value < std::max(option->least, option->server_least)) return std::nullopt;
    if (option->in_effect(choice.options) <= value) continue;
    choice.options[name] = value;
    steps.push_back(fmt::format("{} to {:g} s", name, seconds(value)));
  }
  return ClientRemedy{choice, fmt::format("set {} in {}{}", fmt::join(steps, " and "), title.starts_with("Java") ? "the " : "", title), wait_at_server(choice)};
}

}  // namespace

ClientWait wait_at_server(const ClientChoice& choice) { return wait_at_server(rules_of(choice)); }

ClientWait wait_at_server(const clients::Rules& rules) { return client_wait(rules, {.servers = one_of_three}); }

ClientWait wait_at_region(const ClientChoice& choice) { return client_wait(rules_of(choice), {.servers = one_of_three, .is_region = true}); }

Duration shortest_wait(const ClientChoice& choice) {
  ClientChoice fastest = choice;
  for (const ClientLibrary::Option& option : choice.library->options) fastest.options[option.name] = std::max<Duration>(1ms, option.server_least);
  // Only a pool dials so early that it always risks the dead server.
  return choice.library->has_pool ? wait_at_server(fastest).all : rules_of(fastest).keep_alive.most;
}

std::vector<ClientRemedy> client_remedies(const ClientChoice& choice) {
  std::vector<ClientRemedy> all;
  ClientWait best = wait_at_server(choice);
  for (const ClientLibrary::Remedy& written : choice.library->remedies) {
    std::optional<ClientRemedy> remedy = applied_remedy(written, choice);
    if (!remedy || !remedy->wait.is_shorter_than(best)) continue;
    best = remedy->wait;
    remedy->fails_more = mean_stay_s(remedy->choice) > mean_stay_s(choice);
    all.push_back(std::move(*remedy));
  }
  return all;
}

std::string remedy_for_giving_up(const ClientChoice& choice) {
  if (rules_of(choice).library.redial.rounds < 0) return {};
  return fmt::format("set {} to -1 in {}", choice.library->redial.rounds_option, choice.library->title);
}

ClientChoice with_a_library(ClientChoice choice) {
  if (choice.library || choice.others.empty()) return choice;
  choice.library = choice.others.front();
  choice.name = choice.library->name;
  return choice;
}

std::string seconds_value(Duration time) { return fmt::format("{:.10g}s", seconds(time)); }

std::string options_value(const ClientOptions& options) {
  std::vector<std::string> entries;
  for (const auto& [name, value] : options) entries.push_back(name + ": " + seconds_value(value));
  return fmt::format("{{{}}}", fmt::join(entries, ", "));
}

}  // namespace nines::scenarios
