// The changes of an image that keep its program and the layout of its data.
#pragma once

#include <optional>
#include <string>

#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

// It covers another registry, another build and a later release that needs no procedure.
std::optional<std::string> why_image_is_harmless(const RawDifference& one, const ComparedFiles& files);

bool has_container_of_product(const RawTree* containers);  // `containers` may be null.

// RabbitMQ's tag "4.1-management" is the image "4.1" with the plugin for the web console switched on.
// This removes that word from `tag` unless the `earlier` tag has it. Losing the plugin is not harmless,
// because a node refuses to start with settings that no plugin reads.
std::string tag_without_new_console(const std::string& earlier, std::string tag);

}  // namespace nines::scenarios
