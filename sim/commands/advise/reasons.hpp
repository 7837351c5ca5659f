// The reasons for a recommended design, as sentences with numbers.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

class Reasons {
 public:
  enum class Number : std::uint8_t { one, many };

  explicit Reasons(Adviser& adviser) : adviser_(adviser) {}

  // The next cheaper and the next better design, then the popular alternatives.
  std::vector<Reason> for_choice(const Candidate& choice);
  // If no design meets all requirements: the smallest concessions with which an advice fits. `nearest` becomes the design that misses least.
  std::vector<Reason> ways_out(std::optional<Candidate>& nearest);
  // How much more frequent faults, or how much more load, would make the design miss its requirements.
  std::vector<std::string> changes(const Candidate& choice);
  // The choice, and the cheapest design at each other location.
  std::vector<Alternative> alternatives(const Candidate& choice);
  Reason on_other_storage(const Candidate& choice, const Alternative& other) const;
  const std::vector<RankedPair>& rankings() const { return rankings_; }  // Those that for_choice() has stated.

 private:
  std::optional<Candidate> cheapest(const Aim& aim, const Judge::Among& among);
  std::optional<Candidate> preferred(const Aim& aim, const Judge::Among& among);
  Judge::Among sound_among(const Judge::Among& among) const;  // It refers to its argument.
  std::string difference(const Candidate& from, const Candidate& to, Number number = Number::one);
  std::string rank(const Candidate& from, const Candidate& to);
  std::string money(double amount) const;
  std::string options_for(const Candidate& other) const;
  std::string restrictions_for(const Candidate& other) const;
  Aim usual_aim() const;
  // Implemented in ways_out.cpp.
  struct Way;
  std::vector<Candidate> near_misses();
  std::vector<Way> find_ways(const std::vector<Candidate>& misses);
  std::optional<Candidate> advised_with(const Way& way) const;
  std::optional<std::uint64_t> strongest() const;
  static std::string changes_said(const Candidate& from, const Candidate& to, const Needs& needs);

  std::optional<OptionRow> row_for(const Candidate& choice, const Candidate& other, std::string title);
  void add_passed_over(const Candidate& choice, std::vector<Reason>& reasons);
  void add_cheaper(const Candidate& choice, std::vector<Reason>& reasons);
  struct Elsewhere {
    Candidate candidate;
    bool is_enough = false;  // It meets the requirements, apart from its price and its location.
  };
  const std::optional<Elsewhere>& cheapest_at(std::size_t site);
  std::optional<Alternative> one_machine();
  Wording objection_to(const Candidate& other) const;
  bool add_larger_disks(const Candidate& choice, std::vector<Reason>& reasons);
  Judge::Among near_in_size(const Candidate& choice);
  std::optional<Candidate> add_better(const Candidate& choice, std::vector<Reason>& reasons);
  void add_sites(const Candidate& choice, const std::optional<Candidate>& better, std::vector<Reason>& reasons);
  void add_copies(const Candidate& choice, std::vector<Reason>& reasons);
  void add_machines(const Candidate& choice, std::vector<Reason>& reasons);
  void add_platform(const Candidate& choice, std::vector<Reason>& reasons);
  void add_reserved(const Candidate& choice, std::vector<Reason>& reasons);

  Adviser& adviser_;
  std::vector<RankedPair> rankings_;
  std::map<std::size_t, std::optional<Elsewhere>> by_site_;
};

}  // namespace nines::scenarios
