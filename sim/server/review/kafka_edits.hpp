// Writes the changes to a Kafka in the keys that kafka_keys.hpp has recorded.
#pragma once

#include "sim/server/review/edits.hpp"

namespace nines::scenarios::serve::review {

void add_kafka_edits(EditList& list);

}  // namespace nines::scenarios::serve::review
