// Weighs designs against each other by their whole scorecards. A difference within the noise, or below its row's margin, is a tie.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>
#include <optional>
#include <span>

#include "analysis/report/scorecard/scorecard.hpp"

namespace nines::analysis {

enum class Ahead : std::uint8_t { neither, first, second, each };  // `each`: both are ahead in something.

// The numbers of a scorecard, without its words.
class DesignStanding {
 public:
  // Of this cluster, or of the worst one.
  DesignStanding(const Metrics& metrics, DesignVerdict::Kind verdict, std::string_view cluster = {});

  bool is_ruled_out() const { return verdict_ >= DesignVerdict::Kind::missed; }
  void forget_cost();  // For a price in another currency.

  // In one of score_rows(). A figure that either lacks is a tie.
  friend Ahead ahead_in(std::size_t row, const DesignStanding& first, const DesignStanding& second);
  // In all rows. A design whose protection is known is ahead of one for which it is not.
  friend Ahead ahead(const DesignStanding& first, const DesignStanding& second);

  // A clause for each protection in which `other` is ahead, the gravest first: "if a zone fails, all requests fail for 4.5 h instead of 36 % for 65 s".
  friend std::vector<std::string> given_up(const DesignStanding& chosen, const DesignStanding& other);

  // Whether `one` loses less data in some row and more in none. If they lose the same, the other protections decide likewise.
  friend bool is_safer(const DesignStanding& one, const DesignStanding& other);

 private:
  // Of a figure: its value and limits, as numbers of which less is better. Of a loss: its time, its share and its lost data. NaN if it is not known.
  struct Numbers {
    float first, second, third;
  };
  std::vector<Numbers> rows_;
  DesignVerdict::Kind verdict_;
};

// The first clauses of given_up() as one, or nothing.
std::string given_up_said(const DesignStanding& chosen, const DesignStanding& other);

// Of several rivals, the one against which `chosen` gives up the most; the first of equal ones. Absent if it gives up nothing.
std::optional<std::size_t> safest_rival(const DesignStanding& chosen, std::span<const DesignStanding> rivals);

// Of designs that tie in cost, in the order of their ranks: the first one, unless a later one is safer.
std::size_t safest_of(std::span<const DesignStanding> tied);

// "if a zone is destroyed", for a row about a failure. The `title` of a score supplies the nouns of its product and its places.
std::string condition_of(const ScoreRow& row, const std::string& title = {});

// "less safe than NAME. If a zone fails, ...", or nothing.
std::string less_safe_said(const DesignStanding& chosen, const DesignStanding& other, const std::string& name_of_other);

// The designs that are not ruled out and that no other design beats. The order in which they are added can decide between near ties.
class Shortlist {
 public:
  void add(std::uint64_t design, DesignStanding standing);

  // Designs that tie in every row.
  struct Entry {
    DesignStanding standing;  // Of the first.
    std::vector<std::uint64_t> designs;
  };
  const std::vector<Entry>& entries() const { return entries_; }

 private:
  std::vector<Entry> entries_;
};

}  // namespace nines::analysis
