// Splits texts that are not YAML into settings: command lines, scripts, properties, INI, HCL and the like.
// Words that it does not understand become values of the enclosing block, so only comments are dropped.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/commands/compare/files/raw_tree.hpp"

namespace nines::scenarios {

struct TextPlace {
  Place holder;
  bool has_own_lines = false;  // Line n of the text is line `holder.line + n` of the file.
  bool hides_keys = false;     // The text may be a secret that only looks like settings.

  RawValue value(std::string text, int line) const;
  RawTree& child(RawTree& tree, const std::string& key) const;  // It is shown only if it is surely a key.
};

bool is_plain_key(std::string_view text);  // Such as "log.level".

// Quotes keep a word together, except around the script of `sh -c`.
std::vector<std::string> command_words(std::string_view line);

// Each flag becomes a child.
void add_command(const std::vector<RawValue>& words, bool hides_keys, RawTree& tree);
void add_lines(std::string_view text, const TextPlace& place, RawTree& tree);

}  // namespace nines::scenarios
