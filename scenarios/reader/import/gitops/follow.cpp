#include "scenarios/reader/import/gitops/follow.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/gitops/kustomize.hpp"
#include "scenarios/reader/import/gitops/own_chart.hpp"
#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/import/stores/stores.hpp"

namespace nines::scenarios {
namespace {

template <class Item>
void append_all(std::vector<Item>& all, std::vector<Item> more) {
  std::move(more.begin(), more.end(), std::back_inserter(all));
}

// Spares other files a further parsing.
bool may_be_of_a_tool(const SourceFile& file) {
  const auto has = [&](const char* word) { return file.text.find(word) != std::string::npos; };
  return has("kind") || has("releases") || has("helmChart") || lowered(basename_of(file.name)).starts_with("kustomization");
}

// The result of one given file. It does not count if another file names that one.
struct Outcome {
  FollowedFile file;
  Built built{};
  Errors errors{}, why_no_values{};
};

// Of the resources of a kustomization, only those of deployment tools are searched for values.
void find_values_in(Outcome& outcome, const Catalogs& catalogs, Repository& repository) {
  std::vector<Node>& resources = outcome.built.resources;
  auto values = find_chart_values(resources, PlainValues::ignored, catalogs, repository);
  if (!values) return append_all(outcome.errors, values.error());
  if (values->holder != ValuesHolder::none) outcome.file.values = std::move(*values);
  for (const Node& resource : resources)
    for (const Node& chart : items_below(resource, {"helmCharts"}))
      if (const std::string name = text_below(chart, {"name"}); !outcome.file.values && !name.empty())
        outcome.built.unread.push_back(as_unread({"the chart " + first_word(name), chart}, outcome.built.command, repository));
  if (!outcome.file.values) outcome.why_no_values = std::move(values->warnings);
  std::erase_if(resources, is_kustomization);
  outcome.file.resources = std::move(resources);
}

Outcome follow_file(const std::vector<Node>& documents, const Catalogs& catalogs, Repository& repository) {
  Outcome outcome{{.is_followed = true}};
  const bool is_built = documents.size() == 1 && is_kustomization(documents.front());
  if (!is_built) {
    auto values = find_chart_values(documents, PlainValues::searched, catalogs, repository);
    if (!values) outcome.errors = values.error();
    if (values && values->holder == ValuesHolder::none) outcome.why_no_values = values->warnings;
    if (values && values->holder != ValuesHolder::none) outcome.file.values = std::move(*values);
    if (outcome.why_no_values.empty()) return outcome;
  }
  auto built = is_built ? build_kustomization(documents.front(), repository) : build_named_folders(documents, repository);
  if (!built || built->command.empty()) {
    outcome.errors = built ? outcome.why_no_values : built.error();
    return outcome;
  }
  outcome.built = std::move(*built);
  find_values_in(outcome, catalogs, repository);
  return outcome;
}

bool is_same_place(const Place& a, const Place& b) { return a.file == b.file && a.line == b.line && a.column == b.column; }

// Flux reads a ConfigMap only through valuesFrom. Other files of values override in the order in which they are given.
void judge_other_values(const std::vector<SourceFile>& files, const std::function<bool(const SourceFile&)>& may_refer, Followed& followed) {
  const auto any_release = [&](const auto& is_it) {
    return std::any_of(followed.given.begin(), followed.given.end(), [&](const auto& one) { return one.second.values && is_it(*one.second.values); });
  };
  const bool has_flux = any_release([](const ChartValues& values) { return values.holder == ValuesHolder::flux; });
  const bool has_references = any_release([](const ChartValues& values) { return values.has_references; });
  for (const SourceFile& file : files) {
    FollowedFile& one = followed.given[&file];
    if (one.is_left_out || !may_refer(file)) continue;
    const ValuesHolder holder = one.values ? one.values->holder : one.is_followed ? ValuesHolder::none : ValuesHolder::file;
    const bool is_used = std::any_of(followed.used.begin(), followed.used.end(), [&](const Place& place) { return place.file == file.name; });
    if (holder == ValuesHolder::configuration && (has_flux || is_used)) {
      one = {.is_left_out = true};
      if (!is_used)
        followed.warnings.push_back({{file.name, 1, 1}, "no entry of valuesFrom names a resource of this file, so its values have no effect"});
    } else if (holder == ValuesHolder::file && has_references && !has_no_values(file)) {
      followed.warnings.push_back(
          {{file.name, 1, 1}, "the release does not refer to this file; nines applies it in the order in which the files are given"});
    }
  }
}

// Without a deployment tool, the Chart.yaml next to the values says which chart gets them. The first file then holds the values of all.
void apply_own_chart(const std::function<bool(const SourceFile&)>& may_refer, const Catalogs& catalogs, Repository& repository, Followed& followed) {
  std::vector<const SourceFile*> plain;
  for (const SourceFile& file : repository.given()) {
    const FollowedFile& one = followed.given[&file];
    if (one.is_left_out || !may_refer(file) || has_no_values(file)) continue;
    if (one.is_followed && (!one.values || one.values->holder != ValuesHolder::file)) return;
    plain.push_back(&file);
  }
  auto values = values_in_own_chart(plain, catalogs, repository);
  if (!values) return;
  append_all(followed.missing, values->missing);
  append_all(followed.unread, values->unread);
  for (const SourceFile* file : plain) followed.given[file] = {.is_followed = true, .values = ChartValues{}};
  followed.given[plain.front()].values = std::move(values);
}

void add_outcome(Outcome outcome, const SourceFile& file, Followed& followed) {
  if (const auto& values = outcome.file.values) {
    append_all(followed.missing, values->missing);
    append_all(followed.unread, values->unread);
    append_all(followed.used, values->used);
    if (values->cluster) followed.cluster = values->cluster;
  } else if (!outcome.built.command.empty()) {
    append_all(followed.hints, outcome.why_no_values);
    append_all(followed.hints, outcome.built.missing);
    followed.hints.push_back({{file.name, 1, 1}, "nines does not apply patches or render other charts; " + rendering_advice(outcome.built.command)});
  }
  append_all(followed.missing, std::move(outcome.built.missing));
  append_all(followed.unread, std::move(outcome.built.unread));
  append_all(followed.destinations, std::move(outcome.built.destinations));
  followed.given[&file] = std::move(outcome.file);
}

// A release that names no other cluster is installed where its own file is applied. If no destination has the brokers' file, all count.
void identify_clusters(const Followed& followed, Deployment& deployment) {
  std::vector<Destination> destinations = followed.destinations;
  const auto volumes = deployment.stores.brokers.parts.find(StorePart::volumes);
  const std::string file = followed.cluster                                   ? followed.cluster->place.file
                           : volumes != deployment.stores.brokers.parts.end() ? volumes->second.place.file
                                                                              : "";
  const auto has_brokers = [&](const Destination& one) { return one.files.contains(file); };
  if (std::ranges::any_of(destinations, has_brokers)) std::erase_if(destinations, std::not_fn(has_brokers));
  if (followed.cluster && (!followed.cluster->name.empty() || destinations.empty())) destinations = {{*followed.cluster}};
  for (const Destination& destination : destinations) identify_cluster(StorePart::cluster, destination.cluster, deployment);
}

}  // namespace

bool Followed::is_used(const Node& resource) const {
  return std::any_of(used.begin(), used.end(), [&](const Place& place) { return is_same_place(place, resource.place); });
}

Result<Deployment> Followed::noted_in(Result<Deployment> deployment) const {
  if (!deployment) {
    append_all(deployment.error(), hints);
    return deployment;
  }
  identify_clusters(*this, *deployment);
  deployment->missing = missing;
  deployment->followed_files = files;
  deployment->warnings.insert(deployment->warnings.begin(), warnings.begin(), warnings.end());
  deployment->warnings.insert(deployment->warnings.begin(), missing.begin(), missing.end());
  std::map<std::string, int> counts;  // A comparison matches settings by their names.
  for (UnreadSetting setting : unread) {
    if (const int number = ++counts[setting.name]; number > 1) setting.name += fmt::format(" ({})", number);
    deployment->unread.push_back(std::move(setting));
  }
  return deployment;
}

Result<Followed> follow_references(const std::vector<SourceFile>& files, const std::function<bool(const SourceFile&)>& may_refer,
                                   const FileAccess* access, const Catalogs& catalogs) {
  Repository repository(files, access);
  std::vector<std::pair<const SourceFile*, std::vector<Node>>> parsed;
  for (const SourceFile& file : files)
    if (may_refer(file) && may_be_of_a_tool(file))
      if (auto documents = read_value_documents(file, repository.aliases()); documents && !documents->empty())
        parsed.emplace_back(&file, std::move(*documents));
  // A kustomization comes first, because its ConfigMaps complete the releases that it names.
  std::stable_partition(parsed.begin(), parsed.end(), [](const auto& one) { return is_kustomization(one.second.front()); });
  std::vector<std::pair<const SourceFile*, Outcome>> outcomes;
  for (const auto& [file, documents] : parsed) {
    if (repository.is_named(*file)) continue;
    repository.begin(*file);
    outcomes.emplace_back(file, follow_file(documents, catalogs, repository));
    if (!repository.excess().empty()) return fail(repository.excess());
  }
  Followed followed;
  for (auto& [file, outcome] : outcomes)
    if (outcome.errors.empty() && !repository.is_named(*file)) add_outcome(std::move(outcome), *file, followed);
  for (const SourceFile& file : files) followed.given[&file].is_left_out = repository.is_named(file);
  Errors errors;
  for (auto& [file, outcome] : outcomes) {
    const std::string& name = file->name;
    const bool gave_values = std::any_of(followed.used.begin(), followed.used.end(), [&](const Place& place) { return place.file == name; });
    if (followed.given[file].is_followed || repository.is_named(*file)) continue;
    if (gave_values)
      followed.given[file].is_left_out = true;
    else
      append_all(errors, std::move(outcome.errors));
  }
  if (!errors.empty()) return fail(std::move(errors));
  judge_other_values(files, may_refer, followed);
  apply_own_chart(may_refer, catalogs, repository, followed);
  append_all(followed.warnings, repository.warnings());
  followed.files = repository.followed();
  followed.named = &files;
  if (!followed.files.empty()) followed.all = files;
  append_all(followed.all, followed.files);
  return followed;
}

}  // namespace nines::scenarios
