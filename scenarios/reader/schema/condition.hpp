// The condition under `where:` of a sweep. It compares values of a resolved scenario: "replication <= brokers and spread == zone". It consists of
//   - operators: or and not ( ) == != < <= > >= + - * /
//   - numbers with their units
//   - texts in quotes; the quotes are optional if the text is compared with a value that is a text
//   - names: a path that `nines validate --explain` prints, or its last parts. If several paths end with these, the shortest one is meant.
// A '-' between letters is part of a name, and "100/s" is a rate. With blanks around them, '-' and '/' are operators.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/measure.hpp"

namespace nines::scenarios {

class Condition {
 public:
  // `known` holds all paths, each with an example value that shows its type. An error carries the column of the wrong word, counted from
  // `text.place`, the place of the text's first character.
  static Result<Condition> parse(const WrittenText& text, const std::vector<Explanation>& known);

  const std::vector<std::string>& paths() const { return paths_; }  // The paths that the condition reads, without duplicates.

  // `values` must hold these paths. A missing value, or a value of a type that the comparison does not allow, is an error.
  Result<bool> holds(const std::vector<Explanation>& values) const;

 private:
  enum class Operation : std::uint8_t {
    either,
    both,
    negation,
    equal,
    unequal,
    less,
    at_most,
    greater,
    at_least,
    plus,
    minus,
    times,
    over,
    value,
    path,
    word
  };
  struct Term {
    Operation operation = Operation::value;
    std::size_t left = 0, right = 0;  // Operands, as indices of terms_. `not` has only `left`. For a path, `left` is an index of paths_.
    std::size_t at = 0;               // Position in the text.
    Quantity quantity;
    std::string text;  // The text, word or path as written; empty for a number.
    bool is_text = false;
  };
  struct Value;
  class Parser;
  class Evaluation;

  WrittenText text_;
  std::vector<Term> terms_;  // Operands come before the terms that use them. The last term is the whole condition.
  std::vector<std::string> paths_;
};

}  // namespace nines::scenarios
