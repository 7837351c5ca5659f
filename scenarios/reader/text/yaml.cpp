// Parses YAML. No other file uses yaml-cpp. The tree is built from the events of yaml-cpp's parser, because yaml-cpp's own nodes drop duplicate keys
// and follow aliases.
#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <cstdint>
#include <exception>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/reader/text/node.hpp"
#include "scenarios/reader/text/white_space.hpp"
#include "scenarios/reader/text/yaml_size.hpp"
#include "models/base/characters.hpp"

namespace nines::scenarios {

namespace {

// The exception that stops yaml-cpp's parser, which has no other way to stop. parse_yaml() catches it.
struct Stop {
  Error error;
};

std::string too_many_values(const Limits& limits) {
  return fmt::format("more than {} values, which is the limit for a {}", limits.nodes, limits.noun);
}
std::string too_many_levels(const Limits& limits) {
  return fmt::format("nested more than {} levels deep, which is the limit for a {}", limits.depth, limits.noun);
}

Errors check_size(std::string_view text, const std::string& file, const Limits& limits) {
  constexpr std::size_t harmless_bytes = 100'000;  // The parser needs little memory for so few tokens, and finds the exact place.
  if (text.size() <= harmless_bytes) return {};
  const YamlSize size = measure_yaml(text, limits.nodes, limits.depth);
  if (size.values <= limits.nodes && size.brackets <= limits.depth) return {};
  return {{Place{file, size.line, size.column}, size.values > limits.nodes ? too_many_values(limits) : too_many_levels(limits)}};
}

// Checks a text before the parser reads it. The check stops at the first invalid character, because the text after it cannot be interpreted.
Errors check_text(std::string_view text, const std::string& file, const Limits& limits) {
  if (text.size() > limits.bytes)
    return {{Place{file, 0, 0},
             "the file has " + std::to_string(text.size()) + " bytes; a " + limits.noun + " may have at most " + std::to_string(limits.bytes)}};
  Errors errors = check_white_space(text, file);
  int line = 1;
  std::size_t line_start = 0;
  for (std::size_t at = 0; at < text.size();) {
    const int column = static_cast<int>(at - line_start) + 1;
    const char c = text[at];
    if (c == '\n') {
      ++line;
      line_start = ++at;
      continue;
    }
    if (at - line_start >= limits.line_bytes && !errors.empty()) return errors;  // Bare CRs make one long line.
    if (at - line_start >= limits.line_bytes)
      return {{Place{file, line, column}, "the line is longer than " + std::to_string(limits.line_bytes) + " bytes; split it"}};
    if (c == '\0')
      return {{Place{file, line, column}, std::string("found a NUL byte; a ") + limits.noun + " must be UTF-8 text. UTF-16 needs a byte order mark"}};
    const auto code = static_cast<unsigned char>(c);
    if (code < 0x20 && c != '\t' && c != '\r')
      return {{Place{file, line, column}, std::string("found a control character; a ") + limits.noun + " must be plain text"}};
    const std::size_t length = code < 0x80 ? 1 : first_character(text.substr(at)).length;
    if (length == 0) return {{Place{file, line, column}, "not valid UTF-8; save the file as UTF-8"}};
    at += length;
  }
  return errors;
}

class TreeBuilder final : public YAML::EventHandler {
 public:
  TreeBuilder(const std::string& file, const Limits& limits) : file_(file), limits_(limits) {}

  void OnDocumentStart(const YAML::Mark& mark) override { start_ = place(mark); }
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    refuse_anchor(mark, anchor);
    Node node{.place = place(mark), .entries = {}};
    remember(anchor, node);
    add(std::move(node));
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    if (limits_.anchors == Anchors::refused) {
      error(mark, "aliases (*name) are not supported; write the values out");
      return add(Node{.place = place(mark), .entries = {}});
    }
    const auto named = anchors_.find(anchor);
    if (named == anchors_.end()) throw Stop{{place(mark), "this alias refers to a value that contains it, which creates a cycle"}};
    if (stack_.size() + depth_of(named->second) > limits_.depth)
      throw Stop{{place(mark), "with its aliases expanded, the file is nested more than " + std::to_string(limits_.depth) + " levels deep"}};
    charge(named->second, place(mark));
    add(named->second);
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, const std::string& value) override {
    refuse_anchor(mark, anchor);
    refuse_tag(mark, tag);
    Node node{.kind = Node::Kind::scalar, .place = place(mark), .text = value, .entries = {}};
    node.quoted = tag == "!";  // yaml-cpp gives this tag to scalars in quotes and to blocks.
    if (node.quoted) last_quoted_ = node.place;
    remember(anchor, node);
    add(std::move(node));
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, Node::Kind::list);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, Node::Kind::map);
  }
  void OnMapEnd() override { close(); }

  Node take_root() { return std::move(root_); }
  Errors take_errors() { return std::move(errors_); }
  Place start() const { return start_; }
  Place last_quoted() const { return last_quoted_; }

 private:
  // A list or map that is not complete yet. `key` is the key of a map whose value comes next.
  struct Open {
    Node node;
    Node key;
    bool has_key = false;
    YAML::anchor_t anchor = 0;
  };

  Place place(const YAML::Mark& mark) const { return Place{file_, mark.line + 1, mark.column + 1}; }

  void error(const YAML::Mark& mark, std::string what) {
    constexpr std::size_t most_errors = 100;
    if (errors_.size() < most_errors) errors_.push_back({place(mark), std::move(what)});
  }

  void refuse_anchor(const YAML::Mark& mark, YAML::anchor_t anchor) {
    if (anchor != 0 && limits_.anchors == Anchors::refused) error(mark, "anchors (&name) are not supported; write the values out");
  }
  void refuse_tag(const YAML::Mark& mark, const std::string& tag) {
    if (limits_.anchors == Anchors::followed) return;
    if (!tag.empty() && tag != "?" && tag != "!") error(mark, "tags (!name) are not supported; remove the tag");
  }

  void open(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, Node::Kind kind) {
    if (stack_.size() >= limits_.depth) throw Stop{{place(mark), too_many_levels(limits_)}};
    refuse_anchor(mark, anchor);
    refuse_tag(mark, tag);
    stack_.push_back(Open{.node = Node{.kind = kind, .place = place(mark), .entries = {}}, .key = {}, .anchor = anchor});
  }
  void close() {
    Node done = std::move(stack_.back().node);
    const YAML::anchor_t anchor = stack_.back().anchor;
    stack_.pop_back();
    if (limits_.anchors == Anchors::followed) merge_keys(done);
    remember(anchor, done);
    add(std::move(done));
  }

  static std::size_t count(const Node& node) {
    std::size_t all = 1;
    for (const Node& item : node.items) all += count(item);
    for (const auto& entry : node.entries) all += count(entry.value);
    return all;
  }
  // Each value counts with its text and a fixed size for its node. The sum must not depend on the platform.
  static std::size_t bytes_of(const Node& node) {
    constexpr std::size_t of_a_node = 64;
    std::size_t all = of_a_node + node.text.size();
    for (const Node& item : node.items) all += bytes_of(item);
    for (const auto& entry : node.entries) all += entry.key.size() + bytes_of(entry.value);
    return all;
  }

  static std::size_t depth_of(const Node& node) {
    std::size_t deepest = 0;
    for (const Node& item : node.items) deepest = std::max(deepest, depth_of(item));
    for (const auto& entry : node.entries) deepest = std::max(deepest, depth_of(entry.value));
    return node.kind == Node::Kind::list || node.kind == Node::Kind::map ? deepest + 1 : 0;
  }
  // Counts a copy of a value against the limit, as if the file contained it again.
  void charge(const Node& node, const Place& where) {
    nodes_ += count(node);
    if (nodes_ > limits_.nodes)
      throw Stop{{where, "with its aliases expanded, the file has more than " + std::to_string(limits_.nodes) + " values, which is the limit for a " +
                             limits_.noun}};
    AliasBudget& budget = limits_.aliases != nullptr ? *limits_.aliases : own_budget_;
    budget.used += bytes_of(node);
    if (budget.is_exceeded())
      throw Stop{{where, fmt::format("with its aliases expanded, the file needs more than {} MiB; repeat fewer or smaller values", AliasBudget::bytes >> 20)}};
  }
  void remember(YAML::anchor_t anchor, const Node& node) {
    if (anchor == 0 || limits_.anchors == Anchors::refused) return;
    charge(node, node.place);
    anchors_[anchor] = node;
  }
  // Applies merge keys (YAML 1.1, "Merge Key Language-Independent Type"): entries of the maps under << are added to this map, unless it has the same
  // key. If several of these maps have a key, the first one counts.
  void merge_keys(Node& map) {
    std::set<std::string> own;
    std::vector<Node> merged;
    for (auto& entry : map.entries) {
      if (entry.key != "<<") {
        own.insert(entry.key);
      } else if (entry.value.kind == Node::Kind::list) {
        for (Node& item : entry.value.items) merged.push_back(std::move(item));
      } else {
        merged.push_back(std::move(entry.value));
      }
    }
    if (merged.empty()) return;
    std::erase_if(map.entries, [](const Node::Entry& entry) { return entry.key == "<<"; });
    for (Node& from : merged) {
      if (from.kind != Node::Kind::map) errors_.push_back({from.place, "the value of '<<' must be a map or a list of maps"});
      for (auto& entry : from.entries)
        if (own.insert(entry.key).second) map.entries.push_back(std::move(entry));
    }
  }

  void add(Node node) {
    if (++nodes_ > limits_.nodes) throw Stop{{node.place, too_many_values(limits_)}};
    if (stack_.empty()) {
      root_ = std::move(node);
      return;
    }
    Open& parent = stack_.back();
    if (parent.node.kind == Node::Kind::list) {
      parent.node.items.push_back(std::move(node));
      return;
    }
    if (!parent.has_key) {
      parent.key = std::move(node);
      parent.has_key = true;
      return;
    }
    parent.has_key = false;
    if (parent.key.kind != Node::Kind::scalar) {
      errors_.push_back({parent.key.place, "a key must be a plain word"});
      return;
    }
    if (node.kind == Node::Kind::missing) node.place = parent.key.place;  // yaml-cpp reports the place of the next token.
    parent.node.entries.push_back({std::move(parent.key.text), parent.key.place, std::move(node)});
  }

  const std::string& file_;
  const Limits& limits_;
  std::vector<Open> stack_;
  Node root_;
  Errors errors_;
  Place start_;
  Place last_quoted_;
  std::size_t nodes_ = 0;
  AliasBudget own_budget_;
  std::map<YAML::anchor_t, Node> anchors_;  // Complete values that have an anchor.
};

// Whether the text in quotes that begins at `place` has a closing quotation mark. yaml-cpp 0.7 accepts the end of the file instead.
bool is_closed(std::string_view text, const Place& place) {
  if (place.line == 0) return true;
  std::size_t at = 0;
  for (int line = 1; line < place.line; ++line) at = std::min(text.find('\n', at), text.size() - 1) + 1;
  at += static_cast<std::size_t>(place.column - 1);
  if (at >= text.size() || (text[at] != '"' && text[at] != '\'')) return true;  // A block scalar has no quotation marks.
  const char quote = text[at];
  for (++at; at < text.size(); ++at) {
    const bool escape = quote == '"' && text[at] == '\\';
    const bool doubled = quote == '\'' && text.substr(at, 2) == "''";
    if (escape || doubled)
      ++at;
    else if (text[at] == quote)
      return true;
  }
  return false;
}

// Replaces yaml-cpp's messages about the most common mistakes by clearer ones.
std::string explain(const std::string& message) {
  struct Slip {
    std::string_view theirs;
    const char* ours;
  };
  static constexpr Slip slips[] = {{"illegal flow end", "a closing bracket or brace that matches no open one"},
                                   {"end of sequence flow not found", "a '[' without its ']'"},
                                   {"end of map flow not found", "a '{' without its '}'"},
                                   {"end of map not found", "the indentation changes within a map"},
                                   {"end of sequence not found", "the indentation changes within a list"},
                                   {"illegal map value", "unexpected ':'; a string that contains ': ' needs quotes"},
                                   {"illegal EOF in scalar", "a quotation mark is never closed"},
                                   {"unknown token", "a value cannot start with this character; put the text in quotes"}};
  for (const auto& slip : slips)
    if (message == slip.theirs) return std::string("not valid YAML: ") + slip.ours;
  return "not valid YAML: " + message.substr(0, message.find(':'));  // After a colon, yaml-cpp quotes the file.
}

// The line of the first code fence of Markdown, which comes with text that was copied from a page or a chat. 0 if there is none. An indented one
// may be part of a block scalar, so it counts only if the parser has stopped there.
int line_of_fence(std::string_view text, int stopped_at) {
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    const std::size_t indentation = number == stopped_at ? std::min(line.find_first_not_of(' '), line.size()) : 0;
    if (line.substr(indentation).starts_with("```") || line.substr(indentation).starts_with("~~~")) return number;
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return 0;
}

}  // namespace

Result<Node> parse_yaml(std::string_view text, const std::string& file, const Limits& limits) {
  Errors unfit = check_text(text, file, limits);
  if (unfit.empty()) unfit = check_size(text, file, limits);
  if (!unfit.empty()) return fail(std::move(unfit));
  TreeBuilder first(file, limits);
  try {
    std::istringstream in{std::string(text)};
    YAML::Parser parser(in);
    const bool any = parser.HandleNextDocument(first);
    Errors errors = first.take_errors();
    Node root = first.take_root();
    if (!any || root.kind == Node::Kind::missing) {
      errors.push_back({Place{file, 0, 0}, std::string("the file is empty; ") + limits.when_empty});
    } else {
      TreeBuilder second(file, limits);
      // A quoted field at the start of a CSV file ends the first document.
      const char* why = root.kind == Node::Kind::scalar ? "this is not YAML; expected lines such as 'key: value'"
                                                        : "found a second YAML document; a file may contain only one";
      if (parser.HandleNextDocument(second)) errors.push_back({second.start(), why});
    }
    if (!is_closed(text, first.last_quoted())) errors = {{first.last_quoted(), "a quotation mark is never closed"}};
    if (!errors.empty()) return fail(std::move(errors));
    return root;
  } catch (const Stop& stop) {
    return fail({stop.error});
  } catch (const YAML::Exception& e) {
    Errors errors = first.take_errors();
    const Place where = e.mark.is_null() ? Place{file, 0, 0} : Place{file, e.mark.line + 1, e.mark.column + 1};
    if (const int fence = line_of_fence(text, where.line); fence > 0)
      return fail(Place{file, fence, 1}, "this line is Markdown, not YAML; remove the code fence, and any text outside of it");
    errors.push_back({where, explain(e.msg)});
    return fail(std::move(errors));
  } catch (const std::exception& e) {
    return fail(Place{file, 0, 0}, std::string("not valid YAML: ") + e.what());
  }
}

}  // namespace nines::scenarios
