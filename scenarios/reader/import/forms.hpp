// The forms of files that describe a deployment. `read_deployment` finds the form of each file and combines the files.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/helm/helm.hpp"

namespace nines::scenarios {

enum class Form : std::uint8_t {
  unknown,      // None of the others, or not valid YAML.
  nines,        // A file of nines itself, such as a scenario or a catalogue.
  helm_values,  // Also inside a resource of Argo CD, Flux and the like.
  manifests,    // Kubernetes resources: from `helm template`, kustomize or `kubectl get`, also those of Strimzi.
  compose,
  application,  // The application.yaml or application.properties of a broker.
  topology,     // The answer of /v2/topology or of `zbctl status`.
  eksctl,
  kustomization,
  kafka  // server.properties, or the output of `kafka-topics --describe`.
};

// Finds the form by the content, not by the name. A file of nines is recognised without parsing it.
Form form_of(const SourceFile& file, const Catalogs& catalogs);
bool is_file_of_nines(std::string_view text);
constexpr bool describes_deployment(Form form) { return form != Form::unknown && form != Form::nines; }
std::string_view name_of(Form form);  // Completes "this file is ...": "a Compose file".

// An error for each file that has a known form other than Helm values, with the command that reads it.
Errors other_forms_than_values(const std::vector<SourceFile>& files, const Catalogs& catalogs);

// Reads a file that another one names, such as the .env of a Compose file. `path` is relative to the folder of `file`.
using ReadNeighbour = std::function<std::optional<SourceFile>(const std::string& file, const std::string& path)>;
std::optional<std::string> path_of_neighbour(const std::string& file, const std::string& path);  // Absent if `path` leaves that folder.
std::optional<SourceFile> neighbour_on_disk(const std::string& file, const std::string& path);   // Reads regular files of up to 1 MiB.

// Reads files of any forms as one deployment. Of several files of one form, later ones override earlier ones. It fails for a file of no known form.
// Without `read_neighbour`, the files that a Compose file names are reported as not read.
Result<Deployment> read_deployment(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs,
                                   const ReadNeighbour& read_neighbour = {});

// Reads what a comparison of settings needs, for files that read_deployment() refuses at a limit of the model: the Helm values, the names of the
// servers, their release, and the files that the given ones refer to. It fails if the files also have an error.
Result<Deployment> read_outline(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs, const ReadNeighbour& read_neighbour);

// Calls `read` so that Kafka's files stand for the whole cluster, unless the settings ask for the profile of its controllers. If only the
// controllers can be read, a warning says why.
Result<Deployment> with_kafka_data(ImportSettings settings, const std::function<Result<Deployment>(const ImportSettings&)>& read);
// read_deployment() in that way.
Result<Deployment> read_with_data(const std::vector<SourceFile>& files, ImportSettings settings, const Catalogs& catalogs,
                                  const ReadNeighbour& read_neighbour = {});

}  // namespace nines::scenarios
