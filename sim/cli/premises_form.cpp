#include "sim/cli/premises_form.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/cli/options/option_value.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/server/controls/trip_fields.hpp"

namespace nines::scenarios {
namespace {

class PremisesWriter {
 public:
  explicit PremisesWriter(FormValues& form) : form_(form) {}

  Errors write() {
    require(!form_["sites"].empty(), "sites", "name your data centres, such as berlin, hamburg");
    if (!form_["sites"].starts_with('{')) {
      std::vector<std::string> names = comma_separated(form_["sites"]);
      for (std::string& name : names) std::ranges::replace(name, ' ', '-');
      write_sites(names);
      write_trips(names);
    }
    if (form_["machines"].empty()) write_machine();
    return std::move(errors_);
  }

 private:
  static std::string as_yaml(const std::string& text) { return tree::scalar(text, {}).written(); }

  void require(bool holds, const std::string& field, const char* what) {
    if (!holds) errors_.push_back({{field, 0, 0}, what});
  }

  void write_sites(const std::vector<std::string>& names) {
    std::vector<std::string> halls = comma_separated(form_["halls"].empty() ? "1" : form_["halls"]);
    if (halls.size() == 1) halls.resize(names.size(), std::string(halls.front()));
    const auto is_count = [](const std::string& text) {
      const std::int64_t count = read_whole(text).value_or(0);
      return count >= 1 && count <= 9;
    };
    const bool are_valid = halls.size() == names.size() && std::ranges::all_of(halls, is_count);
    require(are_valid, "halls", "expected a number from 1 to 9, or one for each data centre");
    std::vector<std::string> sites;
    for (std::size_t i = 0; i < names.size() && are_valid; ++i) {
      const bool is_small = i == 2 && form_["small-site"] == "true";
      sites.push_back(as_yaml(names[i]) + ": {halls: " + halls[i] + (is_small ? ", small: true}" : "}"));
    }
    form_["sites"] = fmt::format("{{{}}}", fmt::join(sites, ", "));
  }

  // Without a field for any pair, `round-trips` has the one time or the list for all of them.
  void write_trips(const std::vector<std::string>& names) {
    std::vector<std::pair<std::string, std::string>> pairs;
    for (auto a = names.begin(); a != names.end(); ++a)
      for (auto b = std::next(a); b != names.end(); ++b) pairs.emplace_back(*a, *b);
    const auto has_field = [&](const auto& pair) { return form_.contains(serve::trip_field(pair.first, pair.second)); };
    const char* expected = "expected a time such as 4ms";
    if (std::ranges::none_of(pairs, has_field)) return require(pairs.empty() || !form_["round-trips"].empty(), "round-trips", expected);
    std::set<std::string> times;
    std::vector<std::string> items;
    for (const auto& [from, to] : pairs) {
      const std::string field = serve::trip_field(from, to), &time = form_[field];
      Premises ignored;
      const Errors wrong = read_round_trips(tree::scalar(time, {}), ignored);
      require(wrong.empty(), field, time.empty() || wrong.empty() ? expected : wrong.front().what.text.c_str());
      times.insert(time);
      items.push_back(fmt::format("{{between: [{}, {}], rtt: {}}}", as_yaml(from), as_yaml(to), as_yaml(time)));
    }
    form_["round-trips"] = times.size() == 1 ? *times.begin() : fmt::format("[{}]", fmt::join(items, ", "));
  }

  void write_machine() {
    const cost::Money price = read_budget(form_["price"]).value_or(cost::Money{});
    require(read_whole(form_["cores"]).has_value(), "cores", "expected a number such as 8");
    require(read_bytes(form_["memory"]).has_value(), "memory", "expected a size such as 32GiB");
    require(!price.currency.empty(), "price", "expected an amount with its currency, such as 250 EUR");
    form_["machines"] = fmt::format("{{server: {{cores: {}, memory: {}, price: {} {}/month}}}}", form_["cores"], as_yaml(form_["memory"]),
                                    cost::decimal(price.micros, 0), price.currency);
  }

  FormValues& form_;
  Errors errors_;
};

}  // namespace

Errors write_premises(FormValues& form) { return PremisesWriter(form).write(); }

void split_premises(const Premises& premises, FormValues& form) {
  std::vector<std::string> names;
  std::vector<int> halls;
  for (const Premises::DataCentre& site : premises.sites) {
    for (const std::string& other : names)
      if (const auto time = premises.round_trip(other, site.name))
        form[serve::trip_field(other, site.name)] = fmt::format("{:.9g}ms", 1e3 * seconds(*time));
    names.push_back(site.name);
    halls.push_back(site.halls);
  }
  if (std::set(halls.begin(), halls.end()).size() == 1) halls.resize(1);
  form["sites"] = fmt::format("{}", fmt::join(names, ", "));
  form["halls"] = fmt::format("{}", fmt::join(halls, ", "));
  form["small-site"] = premises.sites.back().is_small ? "true" : "";
  form["round-trips"].clear();

  if (premises.machines.size() != 1) return;
  const Premises::Machine& only = premises.machines.front();
  if (only.disk_bytes > 0 || only.has_speed || !only.machine.month) return;
  form["machines"].clear();
  form["cores"] = std::to_string(only.machine.type.cores);
  form["memory"] = fmt::format("{:.12g}GiB", static_cast<double>(only.machine.type.memory_bytes) / 0x1p30);
  form["price"] = cost::decimal(only.machine.month->micros, 0) + ' ' + only.machine.month->currency;
}

}  // namespace nines::scenarios
