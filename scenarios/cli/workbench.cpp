#include "scenarios/cli/workbench.hpp"

#include <string>
#include <utility>
#include <vector>

#include "analysis/report/words.hpp"
#include "scenarios/advise/offer.hpp"
#include "scenarios/cli/commands.hpp"
#include "scenarios/cli/options/option_table.hpp"
#include "scenarios/cli/options/words.hpp"
#include "scenarios/text/thousands.hpp"

namespace nines::scenarios {
namespace {

// The options of `nines advise` that the page asks for. None of them may name a file.
struct AskedOption {
  const char *option = "", *label = "", *example = "", *first_value = "";
};
constexpr AskedOption asked_options[] = {{"profile", "Product", ""},
                                         {"region", "Region or city", "frankfurt", "frankfurt"},
                                         {"load", "Load", "100/s", "20,000/day"},
                                         {"peak", "Peak load", "5/s"},
                                         {"tasks", "Tasks per instance", "10"},
                                         {"retention", "History is kept for", "30days"},
                                         {"uptime", "Availability", "99.9%", "99.95%"},
                                         {"budget", "Budget a month", "2500EUR"},
                                         {"downtime-cost", "An hour of downtime costs", "4000EUR"},
                                         {"rpo", "Data loss (RPO)", "1h"},
                                         {"rto", "Time to recover (RTO)", "4h"}};

// The page has no options: "than --load" becomes "than the load".
std::string help_on_page(std::string help) {
  if (const std::size_t at = help.find("--"); at != std::string::npos) help.replace(at, 2, "the ");
  return analysis::capitalized(std::move(help));
}

void add_advice_form(serve::Site& site) {
  for (const AskedOption& asked : asked_options) {
    const Option& option = *option_named(asked.option, bit(Command::advise));
    const bool is_product = option.value.words == "@profiles";
    site.advice_fields.push_back({.name = asked.option,
                                  .label = asked.label,
                                  .help = help_on_page(option.help),
                                  .kind = is_product ? serve::FormField::Kind::choice : serve::FormField::Kind::text,
                                  .example = asked.example});
    site.advice_values.push_back(is_product ? serve::FieldValue{asked.option, newest_camunda, serve::product_choices(embedded_catalogs())}
                                            : serve::FieldValue{asked.option, asked.first_value});
  }
}

// Reads the form as the options of `nines advise`.
Result<AdviceOrder> read_advice_form(const std::vector<serve::FieldValue>& values) {
  Arguments arguments;
  arguments.command = Command::advise;
  const std::vector<Option> table = options_into(arguments);
  Errors errors;
  std::vector<std::string> warnings;
  for (const serve::FieldValue& field : values) {
    const OptionValue& value = option_named(field.name, bit(Command::advise), table)->value;
    if (!field.value.empty() && !value.read(field.value)) errors.push_back({{field.name, 0, 0}, "expected " + value.expected});
    for (std::string& warning : thousands_warnings(field.name, field.value)) warnings.push_back(std::move(warning));
  }
  if (arguments.needs.region.empty())
    errors.push_back({{"region", 0, 0}, "name a region or a city, such as eu-central-1 or frankfurt"});
  else if (const auto offer = offer_of(embedded_catalogs(), "", arguments.needs.region); !offer)
    errors.push_back({{"region", 0, 0}, offer.error().front().what});
  else if (const auto priced = offer_of(embedded_catalogs(), arguments.needs); !priced)  // Only a currency can be wrong now.
    errors.push_back({{arguments.needs.budget ? "budget" : "downtime-cost", 0, 0}, priced.error().front().what});
  if (!errors.empty()) return fail(std::move(errors));
  Business& business = arguments.needs.business;
  business.whole = is_camunda(arguments.needs) && !business.covers_whole();  // A paper has one price: that of the whole installation.
  return AdviceOrder{arguments.needs, "nines advise " + shell_line(recorded_options(table, Command::advise)), std::move(warnings)};
}

}  // namespace

serve::Site workbench_site(Source start, int jobs) {
  serve::Site site{std::move(start), program_version(), program_sources(), jobs, {}, {}, read_advice_form};
  add_advice_form(site);
  return site;
}

}  // namespace nines::scenarios
