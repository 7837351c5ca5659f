#include "scenarios/reader/import/helm/chart_version.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "scenarios/reader/import/helm/chart_keys.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/release.hpp"
#include "scenarios/reader/text/suggest.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view chart_prefix = "camunda-platform-", numerals = "0123456789";

// A version may follow the chart's name, or the sign of a range.
std::vector<int> numbers_of_version(std::string_view text) {
  return numbers_of_release(text.substr(std::min(text.find_first_of(numerals), text.size())));
}

// Keys that bear on the answer and came within a release: values.yaml at the tags of camunda/camunda-platform-helm.
struct LaterKey {
  std::string_view release, section, key, since;
  const char* instead;

  std::string path() const { return std::string(section) + '.' + std::string(key); }
};
constexpr const char* by_anti_affinity = "upgrade the chart, or use orchestration.affinity.podAntiAffinity for topology.kubernetes.io/zone";
constexpr LaterKey later_keys[] = {{"8.7", "zeebe", "data", "12.3.0", "upgrade the chart, or use zeebe.env"},
                                   {"8.8", "orchestration", "topologySpreadConstraints", "13.12.4", by_anti_affinity},
                                   {"8.9", "orchestration", "topologySpreadConstraints", "14.8.0", by_anti_affinity}};

// The newest version that a version or a range such as "~14.7.1", "14.7.x" or "^14.0.0" allows within its first number.
std::array<std::int64_t, 3> newest_allowed(std::string_view text) {
  constexpr std::int64_t any = 1'000'000;
  std::array<std::int64_t, 3> numbers{any, any, any};
  const bool is_open = text.find_first_of("^>|") != std::string_view::npos || text.find(" - ") != std::string_view::npos;
  const std::size_t fixed = is_open ? 1 : text.starts_with('~') ? 2 : 3;
  const std::vector<int> written = numbers_of_version(text);
  for (std::size_t i = 0; i < std::min(fixed, written.size()); ++i) numbers.at(i) = written[i];
  return numbers;
}

bool comes_later(const LaterKey& later, const ChartRelease& release) {
  return later.release == release.name && !release.version.empty() && newest_allowed(release.version) < newest_allowed(later.since);
}

const Node* image_tag_in(const Node& values, const char* section) {
  const Node* of = values.find(section);
  const Node* image = of == nullptr ? nullptr : of->find("image");
  const Node* tag = image == nullptr ? nullptr : image->find("tag");
  return tag != nullptr && tag->kind == Node::Kind::scalar ? tag : nullptr;
}

struct Tag {
  std::string release;
  const Node* node = nullptr;
  std::string path;
};

Tag find_tag(const Node& values) {
  for (const char* section : {"orchestration", "zeebe", "global", "zeebeGateway", "operate", "tasklist", "optimize", "identity", "connectors"}) {
    const Node* tag = image_tag_in(values, section);
    if (tag == nullptr) continue;
    if (std::string release = release_of_tag(tag->text); release.starts_with("8."))
      return {std::move(release), tag, std::string(section) + ".image.tag"};
  }
  return {};
}

// The chart that knows the most keys of the values. Among equals: the newest release, but 8.10 last. Values that fit both 8.9 and 8.10
// get the stricter limits of 8.9, which is also the default of nines advise. The release that `nines advise --helm` has noted wins only among
// equals, because the note may have outlived an upgrade.
std::string release_by_keys(const Node& values, const Catalogs& catalogs) {
  std::string best = "8.9";
  std::size_t least = 0;
  bool is_first = true;
  const Node* noted = &values;
  for (const char* key : {"orchestration", "podAnnotations", "nines/release"}) noted = noted == nullptr ? nullptr : noted->find(key);
  for (const char* release : {noted == nullptr ? "" : noted->text.c_str(), "8.9", "8.8", "8.7", "8.6", "8.5", "8.10"}) {
    const ChartDefaults* chart = find_chart(catalogs, release);
    if (chart == nullptr) continue;
    const std::size_t unknown = count_unknown_keys(values, *chart);
    if (!is_first && unknown >= least) continue;
    is_first = false;
    least = unknown;
    best = release;
  }
  return best;
}

}  // namespace

std::vector<std::string> chart_versions(const Catalogs& catalogs) {
  std::vector<std::string> versions;
  for (const auto& chart : catalogs.charts)
    if (chart.name.starts_with(chart_prefix)) versions.push_back(chart.name.substr(chart_prefix.size()));
  std::sort(versions.begin(), versions.end(),
            [](const std::string& a, const std::string& b) { return std::pair(a.size(), a) < std::pair(b.size(), b); });
  return versions;
}

std::string camunda_release(std::string_view version) {
  if (version.starts_with('<')) return {};
  if (version.starts_with("0.0.0-")) version.remove_prefix(std::min(version.find("-8."), version.size()));  // As in 0.0.0-rc-8.6.
  const std::vector<int> numbers = numbers_of_version(version);
  const int major = numbers.empty() ? 0 : numbers[0];
  if (major == 8) return numbers.size() > 1 && numbers[1] < 10'000 ? "8." + std::to_string(numbers[1]) : std::string();
  // Charts 9 to 15 are those of Camunda 8.4 to 8.10 (Chart.yaml of each in camunda/camunda-platform-helm).
  return major >= 9 && major < 100 ? "8." + std::to_string(major - 5) : std::string();
}

const ChartDefaults* find_chart(const Catalogs& catalogs, std::string_view release) {
  for (const auto& chart : catalogs.charts)
    if (chart.name.starts_with(chart_prefix) && std::string_view(chart.name).substr(chart_prefix.size()) == release) return &chart;
  return nullptr;
}

bool is_too_old(const Catalogs& catalogs, const std::string& release) {
  const std::vector<std::string> known = chart_versions(catalogs);
  return release.starts_with("8.") && std::pair(release.size(), release) < std::pair(known.front().size(), known.front());
}

std::string no_chart(const Catalogs& catalogs, const std::string& release) {
  const std::vector<std::string> known = chart_versions(catalogs);
  const std::string readable = ". The import supports the charts of " + known.front() + " to " + known.back();
  return is_too_old(catalogs, release) ? "the chart of Camunda " + harmless(release) + " is too old" + readable
                                       : "there is no known chart for Camunda " + harmless(release) + readable;
}

Result<std::string> known_release(const std::string& version, const Catalogs& catalogs) {
  std::string release = camunda_release(version);  // "8.7.3" and the chart's "12.8.1" are both of 8.7.
  if (find_chart(catalogs, release) != nullptr) return release;
  const std::string typed = '\'' + shown_name(version, 80) + '\'';
  const bool is_unknown = release.empty() || (release == version && !is_too_old(catalogs, version));
  return fail(Place{}, is_unknown ? "there is no known chart with version " + typed + suggest(version, chart_versions(catalogs))
                                  : typed + ": " + no_chart(catalogs, release));
}

Said<std::string> version_of_brokers(const Node& values, const Said<std::string>& release) {
  for (const char* section : {"orchestration", "zeebe", "global"}) {
    const Node* tag = image_tag_in(values, section);
    if (tag != nullptr && release_of_tag(tag->text).starts_with("8.")) return {tag->text, {}, tag->place, true};
  }
  return release.is_given ? release : Said<std::string>{};
}

Result<Said<std::string>> choose_release(const ImportSettings& settings, const Said<std::string>& version, const Node& values, const Catalogs& catalogs) {
  Said<std::string> release;
  const Tag tag = find_tag(values);
  if (!settings.chart_version.empty()) {
    release = {camunda_release(settings.chart_version), "--chart-version", {}, true};
    if (release.value.empty()) release.value = settings.chart_version;
  } else if (const std::string named = camunda_release(version.value); !named.empty()) {
    release = {named, version.how + ' ' + shown_name(version.value), version.place, true};
  } else if (tag.node != nullptr) {
    release = {tag.release, origin_of(*tag.node, tag.path + ' ' + first_word(tag.node->text)), tag.node->place, true};
  } else {
    release = {release_by_keys(values, catalogs), assumed("inferred from the keys of the values (--chart-version)")};
  }
  // An upgrade to the oldest release starts from the one before it, so the gate must read that too.
  const std::string oldest = chart_versions(catalogs).front();
  if (settings.chart_version.empty() && release.value == "8." + std::to_string(numbers_of_release(oldest).back() - 1))
    return Said<std::string>{oldest, assumed("the chart of " + release.value + " is not known, and this is the next one"), release.place};
  if (find_chart(catalogs, release.value) != nullptr) return release;
  // The gate's rules hold for the sections of older charts, but a later chart may have others.
  return (is_too_old(catalogs, release.value) ? fail_at_limit(release.place, no_chart(catalogs, release.value))
                                              : fail(release.place, no_chart(catalogs, release.value)));
}

ChartRelease chart_release(const std::string& release, const ImportSettings& settings, const Said<std::string>& version, const Catalogs& catalogs) {
  ChartRelease out{release, {}, *find_chart(catalogs, release)};
  for (const std::string& named : {version.value, settings.chart_version, settings.exact_chart})
    if (numbers_of_version(named) >= std::vector{9} && camunda_release(named) == release) out.version = named;
  for (const LaterKey& later : later_keys)
    if (comes_later(later, out)) {
      std::erase(out.chart.keys[std::string(later.section)], later.key);
      std::erase_if(out.chart.values, [&](const ChartDefaults::Value& value) { return value.key.starts_with(later.path()); });
    }
  return out;
}

std::string first_chart_with(std::string_view release, std::string_view key) {
  for (const LaterKey& later : later_keys)
    if (later.release == release && later.path() == key) return std::string(later.since);
  return {};
}

void remove_later_keys(Node& values, const ChartRelease& release, Errors& warnings) {
  for (const LaterKey& later : later_keys)
    for (Node::Entry& section : values.entries) {
      const Node* value = section.key == later.section && comes_later(later, release) ? section.value.find(later.key) : nullptr;
      if (value == nullptr) continue;
      if (!value->items.empty() || !value->entries.empty())
        warnings.push_back({value->place, "chart " + shown_name(release.version) + " ignores " + later.path() + ", which was added in chart " +
                                              std::string(later.since) + "; " + later.instead});
      std::erase_if(section.value.entries, [&](const Node::Entry& entry) { return entry.key == later.key; });
    }
}

}  // namespace nines::scenarios
