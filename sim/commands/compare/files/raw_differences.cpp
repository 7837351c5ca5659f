#include "sim/commands/compare/files/raw_differences.hpp"

#include <algorithm>
#include <utility>

namespace nines::scenarios {
namespace {

bool is_empty_collection(const RawValue& value) { return value.text == "{}" || value.text == "[]"; }

bool has_content(const RawTree& tree) {
  return !tree.children.empty() || !std::ranges::all_of(tree.values, is_empty_collection);
}

// If `{}` is filled, the difference is what it is filled with.
std::vector<RawValue> values_to_compare(const RawTree& tree, const RawTree& other) {
  if (!has_content(tree) && has_content(other)) return {};
  // The order of items matters only among those that both sides have.
  std::vector<RawValue> values = tree.values;
  if (tree.is_ordered)
    std::erase_if(values, [&](const RawValue& name) {
      return tree.children.contains(name.text) && !other.children.contains(name.text);
    });
  return values;
}

// Lists of one length are compared by position. Otherwise the common beginning and end are dropped.
void drop_common_values(std::vector<RawValue>& was, std::vector<RawValue>& is) {
  if (was.size() == is.size()) {
    std::size_t kept = 0;
    for (std::size_t i = 0; i < was.size(); ++i) {
      if (was[i].text == is[i].text) continue;
      was[kept] = was[i];
      is[kept++] = is[i];
    }
    was.resize(kept);
    is.resize(kept);
    return;
  }
  while (!was.empty() && !is.empty() && was.back().text == is.back().text) {
    was.pop_back();
    is.pop_back();
  }
  const auto is_same = [](const RawValue& a, const RawValue& b) { return a.text == b.text; };
  const auto [old_end, new_end] = std::mismatch(was.begin(), was.end(), is.begin(), is.end(), is_same);
  was.erase(was.begin(), old_end);
  is.erase(is.begin(), new_end);
}

class TreeComparison {
 public:
  void add_children(const RawTree& base, const RawTree& head, const RawDifference& above) {
    for (const auto& [key, now] : head.children) {
      const auto old = base.children.find(key);
      add(key, old == base.children.end() ? absent_ : old->second, now, above);
    }
    for (const auto& [key, old] : base.children)
      if (!head.children.contains(key)) add(key, old, absent_, above);
  }

  std::vector<RawDifference> take() { return std::move(all_); }

 private:
  void add(const std::string& key, const RawTree& base, const RawTree& head, RawDifference here) {
    if (all_.size() >= most_differences) return;
    const RawTree& present = &head == &absent_ ? base : head;
    if (here.shown.empty() || !present.shown.empty()) here.shown.push_back(present.shown);
    static_cast<KeyPath&>(here) = here.below(key, present);
    const bool is_item = present.word == "#" && !present.shown.empty() && here.steps.size() > 1;
    if (is_item && here.item_depth == 0 && (&base == &absent_ || &head == &absent_))
      here.item_depth = here.shown.size();
    std::vector<RawValue> was = values_to_compare(base, head);
    std::vector<RawValue> is = values_to_compare(head, base);
    drop_common_values(was, is);
    if (!was.empty() || !is.empty()) {
      all_.push_back(here);
      all_.back().was = std::move(was);
      all_.back().is = std::move(is);
    }
    if (has_content(base) && has_content(head)) here.common_key = here.key;
    add_children(base, head, here);
  }

  const RawTree absent_{};
  std::vector<RawDifference> all_;
};

}  // namespace

std::vector<RawDifference> raw_differences(const RawTree& base, const RawTree& head) {
  TreeComparison comparison;
  comparison.add_children(base, head, {});
  return comparison.take();
}

}  // namespace nines::scenarios
