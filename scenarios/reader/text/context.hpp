// The state of a decoder: the path of the value that it reads, and the errors, warnings and explanations so far.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

// A value and its place in the file.
template <class T>
struct Written {
  T value{};
  Place place;
  bool given = false;  // The file has the key, and its value is valid.
  bool ok = false;     // `value` is valid: from the file, or the default. Do not use it otherwise.
  const T& operator*() const { return value; }
  const T* operator->() const { return &value; }
};

// An entry of a map whose keys are names.
template <class T>
struct NamedValue {
  Written<std::string> name;
  Written<T> value;
};

// One value of the resolved scenario and its source.
struct Explanation {
  std::string path;    // "cluster.replication"
  std::string value;   // As a scenario would write it.
  std::string source;  // "three-zones.yaml:9", or the source of the default.
  Place place;         // Line 0 for a default.
};

class Context {
 public:
  // Appends `name` to the path while it exists: "cluster" becomes "cluster.load".
  class Step {
   public:
    Step(Context& context, std::string_view name) : context_(context), length_(context.path_.size()) {
      if (!context_.path_.empty()) context_.path_ += '.';
      context_.path_ += name;
    }
    ~Step() { context_.path_.resize(length_); }
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;

   private:
    Context& context_;
    std::size_t length_;
  };

  // Explains a map or list as one value. While it exists, the parts get no explanations of their own.
  class OneValue {
   public:
    OneValue(Context& context, const Node& node, bool applies) : context_(context), applies_(applies) {
      if (!applies_) return;
      context_.explain(node, node.flow());
      ++context_.silent_;
    }
    ~OneValue() { context_.silent_ -= applies_ ? 1 : 0; }
    OneValue(const OneValue&) = delete;
    OneValue& operator=(const OneValue&) = delete;

   private:
    Context& context_;
    bool applies_;
  };

  bool error(const Place& place, std::string what);  // Always false, so that a decoder can return it.
  void warning(const Place& place, const Wording& what) { warnings.push_back({place, what}); }
  void explain(const Node& node, std::string value);  // Explains the value at the current path.
  void explain_default(std::string_view path, std::string value, std::string source);
  bool explains(std::string_view path) const {
    return silent_ == 0 && (only == nullptr || std::find(only->begin(), only->end(), path) != only->end());
  }
  bool is_full() const { return errors.size() >= most_errors; }
  std::size_t error_count() const { return errors.size() + more_; }
  Errors finish();  // The errors in the order of their lines. If there were more than `most_errors`, the last one gives the number of the others.
  const std::string& path() const { return path_; }

  static constexpr std::size_t most_errors = 100;  // Further errors are only counted.
  Errors errors;
  Errors warnings;
  std::vector<Explanation> explanations;
  std::string default_source;  // The source of the default that is being read.
  // The paths to explain; null explains all. A sweep reads a scenario thousands of times and needs few explanations or none.
  const std::vector<std::string>* only = nullptr;

 private:
  std::string path_;
  std::size_t more_ = 0;
  int silent_ = 0;
};

}  // namespace nines::scenarios
