// Completes the YAML tree of a profile before it is decoded: plain values get a source, and an extension gets
// the values of its base. Mistakes stay in the tree, so that the decoder reports them at their places.
#pragma once

#include <string_view>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

// The source of a plain value begins with these words, which are followed by its file and line.
inline constexpr std::string_view plain_value_source = "assumption: your own value in ";

// Rewrites each plain value as {value, source}. Returns whether there was one.
bool cite_plain_values(Node& root);

// Adds all values of `base` that `root` neither gives nor lists under `without`. They get the place of
// `extends`, so that no error points into another file. `root` must have no plain values.
void inherit_values(Node& root, const ProfileEntry& base, Context& context);

}  // namespace nines::scenarios
