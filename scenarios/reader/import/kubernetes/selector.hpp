// Labels of Kubernetes: evaluates label selectors, and recognises the labels of spot machines.
#pragma once

#include <string_view>

#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

// The value of a label that exists, but that the files do not state, such as the name of a Helm release. It satisfies every requirement of a value.
inline constexpr const char* unknown_label_value = "*";

Labels labels_of(const Node* map);  // Empty for null.

// Whether a LabelSelector (matchLabels and matchExpressions) selects an object with these labels. As in Kubernetes, a missing selector selects
// nothing, and an empty one selects everything.
bool selects(const Node* selector, const Labels& labels);

// Whether a label or a taint of a node says that the provider may take the machine back: "karpenter.sh/capacity-type: spot".
bool is_spot_label(std::string_view key, std::string_view value);

}  // namespace nines::scenarios
