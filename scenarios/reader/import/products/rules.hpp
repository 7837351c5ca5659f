// The rules of single products that data cannot express. Only the rows in table.cpp name them, and table.hpp says what each kind is for.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

bool votes_in_etcd(const SeenProgram& program);
bool votes_in_kafka(const SeenProgram& program);
bool votes_in_redpanda(const SeenProgram& program);
bool may_have_jetstream(const SeenProgram& server);
bool votes_in_rabbitmq(const SeenProgram& program);
bool votes_in_consul(const SeenProgram& program);
bool votes_in_cockroachdb(const SeenProgram& program);
bool votes_in_nomad(const SeenProgram& program);
bool votes_in_vault(const SeenProgram& server);

bool is_broker_of_kafka(const SeenProgram& program);

Error refusal_of_vault(const SeenProgram& server);
void read_more_of_vault(const SeenProgram& server, std::span<const SourceFile> files, Deployment& deployment);

std::vector<std::string> folders_of_camunda();  // Those of the official images.
std::vector<std::string> usual_folders_of_camunda(const SeenProgram& broker);
std::vector<std::string> usual_folders_of_nats(const SeenProgram& server);
bool is_size_of_zero(std::string_view size);

}  // namespace nines::scenarios
