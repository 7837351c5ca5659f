#include "sim/cli/workbench.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/text/thousands.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/requirements.hpp"
#include "sim/cli/options/option_table.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/premises_form.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/run/source/from.hpp"
#include "sim/server/controls/places.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

// A field of the form. Most are options of `nines advise`, and none may name a file. For `group`, see FormField.
struct AskedOption {
  const char *option = "", *group = "", *label = "", *example = "";
  const char* help = nullptr;  // Null: that of the option.
  const char* first_value = "";
};
constexpr AskedOption asked_options[] = {
    {"profile", "", "Product", "", "The product and its release", newest_camunda},
    {"place", "", "Where it runs", "", "In a cloud or on-premises", "cloud"},
    {"cloud", "cloud", "Cloud", "", "Determines the machine types and their prices"},
    {"region", "cloud", "Region", "", "Choose it by city", "frankfurt"},
    {"data-in", "cloud", "Data must stay in", "germany", "The EU or a country. This also applies to backups"},
    {"sites", "own", "Data centres", "berlin, hamburg", "Up to three names. To survive the loss of one, also set the RPO and RTO"},
    {"halls", "own", "Halls in each", "2", "Rooms with their own power and cooling (default: 1), or a list such as 2,2,1"},
    {"small-site", "own third", "The third data centre", "", "A small one hosts only the tiebreaker"},
    {"round-trips", "own", "Round trip between them", "4ms", "The ping time between the data centres"},
    {"cores", "own", "vCPUs of a machine", "8", "For the machines that are available there"},
    {"memory", "own", "Memory of a machine", "32GiB", "Include the unit"},
    {"price", "own", "Price of a machine", "250 EUR", "Per month, including its disks"},
    {"load", "", "Load", "100/s", "Process instances, messages or bytes: 200/s, 20k/day, 20MB/s", "20,000/day"},
    {"busy-hours", "", "Busy hours of a day", "8", "The daily load arrives within these hours (default: 8 for Camunda, otherwise 24)"},
    {"peak", "", "Peak load", "5/s", "The highest load (default: 25 % above the usual load)"},
    {"growth", "", "Growth in a year", "40%"},
    {"tasks", "instances", "Tasks per instance", "10", "The steps that workers perform in one process. Ten is typical. An empty field means one"},
    {"retention", "", "History is kept for", "30days", "Finished instances (default: 30 days), or messages (default: that of the product)"},
    {"uptime", "", "Availability", "99.9%", nullptr, "99.95%"},
    {"rpo", "", "Data loss (RPO)", "1h",
     "How much recent data you can afford to lose if a data centre is destroyed. Enter 0s for none (default: one day)"},
    {"rto", "", "Time to recover (RTO)", "4h", "How soon the cluster must be back after a data centre is destroyed (default: no limit)"},
    {"platform", "", "Platform", "", "What the brokers run on (default: Kubernetes)"},
    {"budget", "", "Budget a month", "2500EUR"},
    {"downtime-cost", "", "An hour of downtime costs", "4000EUR"},

    {"promise", "more", "Promised service level", "99.9%"},
    {"latency", "more", "Latency", "500ms"},
    {"rebuild", "more", "Rebuild of a Kafka broker", "24h", "How soon a broker with a new disk must have copied its data (default: 8 hours)"},
    {"coverage", "more", "Hours on call"},
    {"business-hours", "more", "Business hours", "8x5"},
    {"maintenance-window", "more", "Maintenance window"},
    {"clients", "more", "Client location"},
    {"currency", "more", "Currency", "EUR"},
    {"zones", "more", "Minimum zones", "2"},
    {"regions", "more cloud", "Other regions", "paris"},
    {"machine", "more", "Machine type", "m7i.xlarge"},
    {"machines", "more own", "Several machine types", "", "Instead of the one above: {small: {cores: 4, memory: 16GiB, price: 120 EUR/month}, ...}"},
    {"disk-price", "more own", "Price of disks", "0.10 EUR"},
    {"payload", "more", "Payload", "11KB", "The variables of one process instance, or the size of a message"},
    {"busiest-day", "more", "Busiest day", "150k"},
    {"working-days", "more", "Working days", "250"},
    {"duration", "more instances", "An instance runs for", "5days"},
    {"running", "more instances", "Running instances", "1M", "How many run at the same time, if you do not know how long they run"},
    {"storage", "more instances", "Secondary storage"},
    {"hosting", "more instances", "Hosting of the storage"},
    {"with", "more instances", "Additional services", "optimize"},
    {"optimize-retention", "more instances", "Optimize keeps", "180days", "How long Optimize keeps its history"},
    {"no-margin", "more", "No margin"},
    {"only", "more", "Only designs with", "replicas=3", "Properties, separated by semicolons"},
    {"without", "more", "No designs with", "zones=2", "Properties, separated by semicolons"},
    {"title", "more", "Title of the paper", "", "Appears above the recommendation"},
    {"author", "more", "Author", "", "The name on the paper"}};

// Empty for a field that takes a text. `option` may be null.
std::vector<serve::Choice> asked_choices(const std::string& name, const Option* option) {
  if (name == "profile") return serve::product_choices(embedded_catalogs());
  if (name == "cloud") return serve::cloud_choices(embedded_catalogs());
  if (name == "small-site") return {{"", "Is like the others"}, {"true", "Is small"}};
  if (name == "place") return {{"cloud", "In a cloud"}, {"own", "On-premises"}};
  if (option != nullptr && option->placeholder[0] == '\0') return {{"", "No"}, {"true", "Yes"}};
  if (option == nullptr || option->value.words.empty()) return {};
  std::vector<serve::Choice> all{{"", "Default"}};
  for (const std::string& word : split(option->value.words, ' ')) all.push_back({word, word});
  if (name == "platform") all.push_back({"kubernetes,vm", "Compare kubernetes and vm"});
  return all;
}

void add_advice_form(serve::Site& site) {
  for (const AskedOption& asked : asked_options) {
    const Option* option = option_named(asked.option, bit(Command::advise));
    std::vector<serve::Choice> choices = asked_choices(asked.option, option);
    // The regions depend on the cloud, so the page takes them from serve::regions_json().
    std::string help = option == nullptr ? "" : option->help;
    if (asked.help != nullptr) help = asked.help;
    site.advice_fields.push_back({.name = asked.option,
                                  .label = asked.label,
                                  .help = analysis::capitalized(help),
                                  .kind = choices.empty() && asked.option != std::string_view("region") ? serve::FormField::Kind::text : serve::FormField::Kind::choice,
                                  .example = asked.example,
                                  .group = asked.group});
    site.advice_values.push_back({asked.option, asked.first_value, std::move(choices)});
  }
}

// Returns what is wrong with the text, or nothing.
std::string read_form_value(const OptionValue& value, const std::string& text) {
  if (const auto root = parse_yaml("value: " + text, ""); value.read_node && root && root->entries.size() == 1) {
    const Errors errors = value.read_node(root->entries.front().value);
    return errors.empty() ? "" : errors.front().what;
  }
  for (std::string part : value.may_repeat ? split(text, ';') : std::vector{text})
    if (!value.read(part.erase(0, part.find_first_not_of(' '))))
      return "expected " + (value.expected.empty() ? "one of " + analysis::listed(split(value.words, ' ')) : value.expected);
  return {};
}

std::optional<Error> wrong_region(const Needs& needs) {
  if (needs.region.empty()) return Error{{"region", 0, 0}, "name a region or a city, such as eu-central-1 or frankfurt"};
  if (const auto offer = offer_of(embedded_catalogs(), needs.cloud, needs.region); !offer) return Error{{"region", 0, 0}, offer.error().front().what};
  if (const auto priced = offer_of(embedded_catalogs(), needs); !priced) {  // Only a currency can be wrong now.
    const char* field = !needs.business.currency.empty() ? "currency" : needs.budget ? "budget" : "downtime-cost";
    return Error{{field, 0, 0}, priced.error().front().what};
  }
  return std::nullopt;
}

// Reads the form as the options of `nines advise`.
Result<AdviceOrder> read_advice_form(FormValues form) {
  if (form["rpo"] == "0") form["rpo"] = "0s";  // As the paper prints it.
  const bool is_own = form["place"] == "own";
  Errors errors = is_own ? write_premises(form) : Errors();
  if (!errors.empty()) return fail(std::move(errors));
  Arguments arguments;
  arguments.command = Command::advise;
  const std::vector<Option> table = options_into(arguments);
  std::vector<std::string> warnings;
  for (const AskedOption& asked : asked_options) {
    const Option* option = option_named(asked.option, bit(Command::advise), table);
    const std::string& text = form[asked.option];
    if (option == nullptr || text.empty()) continue;
    if (const std::string wrong = read_form_value(option->value, text); !wrong.empty()) errors.push_back({{asked.option, 0, 0}, wrong});
    for (std::string& warning : thousands_warnings(asked.option, text)) warnings.push_back(std::move(warning));
  }
  if (const std::optional<Error> wrong = is_own ? std::nullopt : wrong_region(arguments.needs)) errors.push_back(*wrong);
  if (!errors.empty()) return fail(std::move(errors));
  if (const auto checked = check_premises(arguments.needs.premises); !checked) return fail(checked.error());
  Business& business = arguments.needs.business;
  business.whole = is_camunda(arguments.needs) && !business.covers_whole();  // A paper has one price: that of the whole installation.
  return AdviceOrder{arguments.needs, "nines advise " + shell_line(recorded_options(table, Command::advise)), std::move(warnings),
                     arguments.paper_title, arguments.paper_author};
}

Result<FormValues> form_of_requirements(const std::string& text) {
  if (!is_requirements(text) || is_deployment_file({"pasted-text", text}, embedded_catalogs())) return FormValues();
  auto arguments = with_requirements({}, text, "");
  if (!arguments) return fail(arguments.error());
  const Needs& needs = arguments->needs;
  if (!needs.business.bpmn.empty())
    return fail(Place{}, "the workbench cannot open the files under 'bpmn'. Write 'tasks: 10' with your own number instead");
  const std::vector<Option> table = options_into(*arguments);
  const Node root = parse_yaml(text, "").value_or(Node{});
  FormValues form;
  for (const AskedOption& asked : asked_options) {
    const Option* option = option_named(asked.option, bit(Command::advise), table);
    const std::vector<std::string> values = option == nullptr ? std::vector<std::string>() : option->value.stored();
    const Node* written = values.empty() ? nullptr : root.find(asked.option);  // It has the user's own units.
    form[asked.option] = written != nullptr && written->kind == Node::Kind::scalar ? written->text : fmt::format("{}", fmt::join(values, "; "));
  }
  form["profile"] = needs.profile;
  form["place"] = needs.has_own_sites() ? "own" : "cloud";
  if (needs.has_own_sites()) {
    split_premises(needs.premises, form);
  } else if (const auto offer = offer_of(embedded_catalogs(), needs.cloud, needs.region)) {
    form["cloud"] = offer->cloud;
    form["region"] = offer->region;
  }
  return form;
}

}  // namespace

serve::Site workbench_site(Source start, int jobs) {
  serve::Site site{std::move(start), program_version(), program_sources(), jobs, {}, {}, read_advice_form, form_of_requirements, first_example};
  add_advice_form(site);
  return site;
}

}  // namespace nines::scenarios
