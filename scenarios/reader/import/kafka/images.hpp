// What the name and the tag of an image say about the Kafka in it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Kafka's release in an image of Confluent or Strimzi, or in a tag that begins with Scala's release. It is
// empty if the tag does not show it, or is older than KRaft. Nothing for any other image.
std::optional<std::string> kafka_release_of_vendor(const Image& image);

// Only Bitnami's image turns KAFKA_CFG_X into the setting x. Those of Apache and Confluent make cfg.x of it.
bool is_ignored_by_kafka_image(const SeenProgram& program, std::string_view variable);

// False if the release is not known, because the profile then assumes the newest one.
bool is_kafka_before(const SeenProgram& program, int major, int minor);

}  // namespace nines::scenarios
