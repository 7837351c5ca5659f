// Finds the place in HEAD's files that corresponds to a place in BASE's files. A removed key has no line of its own, so it gets that of its parent.
#pragma once

#include <map>
#include <string>

#include "scenarios/reader/text/node.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

class HeadPlaces {
 public:
  // Both must outlive it.
  HeadPlaces(const Inputs& base, const Inputs& head) : base_(base), head_(head) {}
  HeadPlaces(const Source& base, const Source& head) : HeadPlaces(base.inputs(), head.inputs()) {}

  // The place of the same key in HEAD, or of its nearest parent that HEAD still has. For a file that HEAD no longer reads, it is the place of `from`.
  // The line is 0 if there is no such place, or if a result file lacks the texts.
  Place of(const Place& in_base);

 private:
  const Node& documents_of(const SourceFile& file);

  const Inputs &base_, &head_;
  std::map<const SourceFile*, Node> parsed_;
};

}  // namespace nines::scenarios
