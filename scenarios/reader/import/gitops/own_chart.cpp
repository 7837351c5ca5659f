#include "scenarios/reader/import/gitops/own_chart.hpp"

#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>

#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/helm/chart_version.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {
namespace {

bool is_in_umbrella_chart(const SourceFile& file, Repository& repository) {
  const auto text = file.name == "<stdin>" ? std::nullopt : repository.peek({"Chart.yaml", {file.name, 1, 1}});
  if (!text) return false;
  const Node chart = read_values(*text, repository.aliases()).value_or(Node{});
  const auto is_camundas = [](const Node& dependency) { return is_camundas_chart(text_below(dependency, {"name"})); };
  return std::ranges::count_if(items_below(chart, {"dependencies"}), is_camundas) == 1;
}

// Absent if a file has a mistake, which its own reader reports, or if it is meant for Camunda's chart itself.
std::optional<Recipe> recipe_of_own_chart(const SourceFile& inside, const std::vector<const SourceFile*>& files, Repository& repository) {
  const std::string folder = std::filesystem::path(inside.name).parent_path().string();
  Recipe recipe;
  recipe.release.name = "the chart";
  recipe.release.place = {inside.name, 1, 1};
  recipe.chart_folder = Reference{"", recipe.release.place};
  recipe.command = "helm template " + (folder.empty() ? "." : as_shell_word(folder));
  for (const SourceFile* file : files) {
    auto documents = read_value_documents(*file, repository.aliases());
    if (!documents) return std::nullopt;
    for (Node& values : *documents) {
      const bool has_brokers_at_top = values.find("orchestration") != nullptr || values.find("zeebe") != nullptr;
      if (has_brokers_at_top && values.find("camunda-platform") == nullptr) return std::nullopt;
      recipe.layers.push_back({std::move(values)});
    }
  }
  return recipe;
}

}  // namespace

std::optional<ChartValues> values_in_own_chart(const std::vector<const SourceFile*>& files, const Catalogs& catalogs, Repository& repository) {
  const auto inside = std::ranges::find_if(files, [&](const SourceFile* file) { return is_in_umbrella_chart(*file, repository); });
  if (inside == files.end()) return std::nullopt;
  auto recipe = recipe_of_own_chart(**inside, files, repository);
  if (!recipe) {
    repository.warnings().push_back(
        {{(*inside)->name, 1, 1}, "the Chart.yaml next to this file is not read: the values are not below the name of its dependency"});
    return std::nullopt;
  }
  Configurations none({}, repository);
  const auto release = release_of(std::move(*recipe), repository, none);
  if (!release) {
    repository.warnings().insert(repository.warnings().end(), release.error().begin(), release.error().end());
    return std::nullopt;
  }
  auto values = find_chart_values(std::vector{release->values}, PlainValues::searched, catalogs, repository);
  if (!values) return std::nullopt;
  values->missing = release->other_resources;
  values->unread = release->unread;
  const std::string pinned = camunda_release(release->version.value);
  if (pinned.empty() || choose_release({}, release->version, values->values, catalogs))
    values->version = release->version;
  else
    values->missing.push_back({release->version.place, no_chart(catalogs, pinned)});
  return std::move(*values);
}

}  // namespace nines::scenarios
