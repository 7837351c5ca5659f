// Reads the services of Compose files as programs. Source: the Compose Specification, docs.docker.com/reference/compose-file.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

bool is_compose(const Node& document);

// Later files override earlier ones, as with `docker compose -f`. Variables come from the file .env next to the first one, never from the
// environment. The result points into `made`. Limits: those of `read_documents`, 2,000 services, and 200 further files of 1 MiB each.
Result<std::vector<SeenProgram>> read_services(const std::vector<Node>& documents, const ReadNeighbour& read_neighbour, MadeNodes& made, Deployment& deployment);

}  // namespace nines::scenarios
