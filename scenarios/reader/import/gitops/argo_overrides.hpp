// Applies the files in a source's folder that override an Application of Argo CD.
#pragma once

#include <string>

#include "scenarios/reader/import/gitops/repository.hpp"

namespace nines::scenarios {

// The source after .argocd-source.yaml and .argocd-source-APPLICATION.yaml. `missing` gets each such file that cannot be applied.
Node with_argo_overrides(Node source, const std::string& application, Repository& repository, Errors& missing);

}  // namespace nines::scenarios
