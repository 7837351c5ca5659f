// The user's files as a result stores them.
#pragma once

#include "analysis/stats/provenance.hpp"
#include "scenarios/reader/text/comments.hpp"

namespace nines::scenarios {

// Results are shared, so their scenario and their catalogues have no comments.
inline analysis::Provenance without_comments(analysis::Provenance from) {
  from.scenario_text = without_comments(from.scenario_text);
  for (auto& attachment : from.attachments) attachment.text = without_comments(attachment.text);
  return from;
}

}  // namespace nines::scenarios
