#include "scenarios/reader/import/gitops/argo_overrides.hpp"

#include <vector>

#include "scenarios/reader/import/gitops/recipe.hpp"

namespace nines::scenarios {

// argoproj/argo-cd, docs/user-guide/parameters.md and mergeSourceParameters: each file is a JSON merge patch, so a list replaces a list.
Node with_argo_overrides(Node source, const std::string& application, Repository& repository, Errors& missing) {
  const Node* path = value_below(source, {"path"});
  if (path == nullptr) return source;
  const Reference folder{path->text, path->place, PathFrom::top};
  if (application.find("{{") != std::string::npos)
    for (const std::string& name : repository.names_in(folder))
      if (name.starts_with(".argocd-source-"))
        missing.push_back({folder.place, shown_name(name) + " is not read: the name of the Application is a template"});
  for (const std::string& name : {std::string(".argocd-source.yaml"), ".argocd-source-" + application + ".yaml"}) {
    const SourceFile* file = repository.peek(folder / name) ? repository.find(folder / name).file : nullptr;
    if (file == nullptr || has_no_values(*file)) continue;
    auto patch = read_values(*file, repository.aliases());
    if (!patch) {
      missing.push_back({patch.error().front().place, shown_name(name) + " is not read: " + patch.error().front().what});
      continue;
    }
    std::erase_if(patch->entries, [](const Node::Entry& entry) {
      return entry.key == "chart" || entry.key == "path" || entry.key == "repoURL" || entry.key == "targetRevision";
    });
    lay_over_defaults(source, *patch);
  }
  return source;
}

}  // namespace nines::scenarios
