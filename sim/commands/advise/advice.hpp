// Finds the cheapest cluster that meets a set of requirements, and the reasons for it: what the next cheaper and the next better design cost, why not a
// popular alternative, and which assumptions decide. This is `nines advise` without its command line.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/export/sweep_shape.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/report.hpp"
#include "models/base/result.hpp"
#include "sim/commands/advise/choices.hpp"
#include "sim/commands/advise/detail/claim.hpp"
#include "sim/commands/advise/figures.hpp"
#include "sim/commands/advise/judge.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/commands/sweep/rows.hpp"
#include "sim/run/figures/detail/ranking.hpp"

namespace nines::scenarios {

// A design with the numbers that the answer names.
struct Candidate {
  std::uint64_t index = 0;  // In the design space.
  Design design;
  Figures figures;
  double down_minutes = 0;    // In an average year.
  double always_carried = 0;  // Commands a second, whichever broker leads.
  Left left{};                // What it carries after the worst loss that it survives.
  double down_error = 0;      // Half the width of the 95 % interval of `down_minutes`.

  std::shared_ptr<const Evaluation> evaluation{};  // The one from which `down_minutes` come.
  // The commands that fail in a year, as minutes of the whole load, and half the width of their interval. They decide which design is better.
  double failed_minutes = 0, failed_error = 0;
  analysis::DesignVerdict verdict{};  // Only of the choice and of the alternatives.
  analysis::Metrics solved{};         // Those of its availability that a scorecard shows, without the name of the cluster.
  // With a cost of downtime: the failed requests that cost money, as hours a year, and cost.total_year. Otherwise NaN.
  double charged_hours = std::numeric_limits<double>::quiet_NaN(), total = std::numeric_limits<double>::quiet_NaN();
  bool operator==(const Candidate& other) const { return index == other.index; }
};

// A design in the table of alternatives.
struct OptionRow {
  std::string title;  // "5 replicas"
  double cost = 0, down_minutes = 0, failed_minutes = 0;
  analysis::DesignVerdict verdict{};
  std::optional<Candidate> design{};
};

// "one zone?": "saves 571 USD a month, but ..."
struct Reason {
  std::string subject;
  Wording words;
  std::string options{};           // With these, `nines advise` gives the design that the words describe. May be empty.
  std::optional<double> cost{};    // Of that design, for a month.
  std::optional<OptionRow> row{};  // That design, if it is at the location of the choice.
  std::optional<Claim> claim{};    // The words are made from it.
};

// A design at one of the locations that the advice weighed.
struct Alternative {
  std::string title;      // "3 zones", "A standby"
  Candidate candidate;    // Its evaluation is that of its own scenario.
  std::string scenario;   // Its file.
  Wording objection;      // A sentence that says why it is out of the question; empty if it meets all requirements.
  std::string options{};  // As in Reason.
  // Why it is listed. Candidate::index of a `platform`, a `break_even` or a `storage` may be that of another search.
  enum class Kind : std::uint8_t { location, platform, single, break_even, storage, tiered } kind{};
  bool is_named{};  // By a sentence of the advice.
};

// The design for the load at the end of a year.
struct PlannedYear {
  int number = 1;
  Candidate candidate;
  std::string scenario;
  std::vector<Claim> limits;  // The nearest comes first.
};

struct Advice {
  Needs needs;
  std::string currency;              // Empty without prices.
  std::uint64_t designs = 0;         // How many were considered.
  bool fits = false;                 // The choice meets all requirements.
  std::optional<Candidate> choice;   // The design with the lowest bill or total that meets all requirements; or the nearest miss.
  std::vector<Wording> missed;       // A sentence for each requirement that the choice misses, and for missing prices.
  std::vector<Reason> ways_out;      // If nothing meets all requirements: what each way out costs.
  std::vector<Reason> reasons;       // The next cheaper and better designs, and popular alternatives.
  std::vector<std::string> changes;  // "zone outages are 3 times as frequent as assumed"
  double simulated_years = 0;        // How long the choice was simulated; 0 if it was solved.
  std::string scenario;              // The file of the choice.
  analysis::Report report{};         // The answer of `nines run` for that file. Empty with Adviser::Detail::choice.
  double disk_lasts_s{};             // How long the fullest disk of the choice accepts commands if no log is deleted.
  bool exports{};                    // Its log is kept until it is exported.

  std::vector<std::string> estimated_trips{};  // Between the regions of the choice, if no measurement is listed: "A to B 11 ms".
  std::vector<RankedPair> rankings{};          // Of the choice against each design whose downtime the reasons compare with it.

  std::vector<Alternative> alternatives{};  // The choice first. Empty with Adviser::Detail::choice.
  // The choice with all that runs next to its brokers, and its file. It is the choice itself if the requirements cover the whole installation. Absent
  // for products that have no other parts, and with Adviser::Detail::choice.
  std::optional<Candidate> whole{};
  std::string whole_scenario{};
  std::vector<Wording> warnings{};    // Sentences that must be read first, although they do not change `fits`.
  std::string place{};                // As the user named it: "Frankfurt (eu-central-1)".
  std::string break_even{};           // A clause on the costs of downtime at which the choice changes. Empty without such a cost.
  std::string lever{};                // A clause on the change that avoids the most failed requests. It may be empty.
  std::string main_cause{};           // Likewise on the failure that fails the most requests, with its remedy.
  std::vector<Claim> claims{};        // The limit of the load comes first.
  std::vector<PlannedYear> plan{};    // Only with growth. It ends with the last year for which a design fits.
  bool is_simplest{};                 // A slightly cheaper design fits too, but is harder to run.
  std::optional<Candidate> tiered{};  // For a scenario to improve: the choice with tiered storage, if that pays.
  // The cheapest design at the location of the choice if a rebuild may take any time. Absent unless it is cheaper.
  std::optional<Candidate> slowly_rebuilt{};
};

// What a result file says about a design space.
struct KnownDesigns {
  std::vector<Figures> figures;
  std::map<std::size_t, Availability> solutions;  // By layout.
};
KnownDesigns known_from(const std::vector<std::optional<analysis::SweepRow>>& points, const Choices& choices);

class Adviser {
 public:
  // Without reasons, designs that the requirements exclude are not even read.
  enum class Detail : std::uint8_t { choice, reasons };
  // Lists all designs. `catalogs` must outlive the object. If `points` are the rows of an earlier search for the same designs, they are used
  // instead.
  static Result<std::unique_ptr<Adviser>> of(const Needs& needs, const Catalogs& catalogs, int jobs, Detail detail = Detail::reasons,
                                             const std::vector<std::optional<analysis::SweepRow>>& points = {});

  struct Options {
    int jobs = 1;
    Detail detail = Detail::reasons;
    // The rows and the text() of an earlier search by this build. They are used if that search had the same designs.
    std::vector<std::optional<analysis::SweepRow>> points{};
    std::string text{};
    std::function<bool()> interrupted{};     // Only for advice_for(), which handles the end of the search.
    std::function<void(Choices&)> narrow{};  // May remove layouts and disk types before they are priced.
    bool ignores_total{};                    // The bill decides, even with a cost of downtime.
    std::shared_ptr<EarlierWork> earlier{};  // Keeps the samples for a later page.
  };
  static Result<std::unique_ptr<Adviser>> of(const Needs& needs, const Catalogs& catalogs, const Options& options);

  Advice advise(Detail detail = Detail::reasons);

  const Space& space() const { return space_; }
  // Passes what is known about each design to `to`, as a row of a sweep's result.
  void each_row(const std::function<void(Row&&)>& to);
  const std::string& text() const { return text_; }                // The design space as a scenario with a sweep.
  std::string text_with(const std::vector<Setting>& paths) const;  // The same with other Start::paths.

 private:
  friend class Reasons;
  Adviser(const Catalogs& catalogs, Needs needs, Offer offer, Choices choices, std::string text, Space space, std::shared_ptr<PriceList> prices,
          std::map<std::size_t, Availability> solutions, const Options& options);

  // Like of(), for one platform and one kind of storage, and without a look at later years.
  static Result<std::unique_ptr<Adviser>> for_one_load(const Needs& given, const Catalogs& catalogs, const Options& options);
  // Implemented in plan/searches.cpp.
  static Result<Needs> of_first_year(Needs needs, const Catalogs& catalogs, const Options& options);
  static Result<std::unique_ptr<Adviser>> for_first_year(Needs& needs, const Catalogs& catalogs, const Options& options);
  std::optional<Alternative> best_design();
  std::vector<Claim> limits_of_load(const Candidate& design);
  std::vector<Claim> limits_of(const Candidate& design);
  std::optional<PlannedYear> year_after(const PlannedYear& before) const;
  std::vector<PlannedYear> plan_for(const Advice& advice) const;

  void add_reasons(Advice& advice);
  Aim aim() const;
  bool is_included(std::uint64_t design) const;  // See --only and --without.
  // Whether a design meets the requirements that depend on its site only.
  bool is_allowed(std::uint64_t design) const;
  bool is_ruled_out(std::uint64_t design, const Aim& aim);  // By what the search knows of it.
  // Of each layout that is solved, the cheapest design that is not ruled out.
  std::map<std::size_t, std::uint64_t> cheapest_by_layout(const Aim& aim);
  // Whether the file of its layout has no warning that another design would avoid.
  bool is_sound(std::uint64_t design) const;
  std::size_t warnings_of(std::size_t layout) const;
  std::vector<Expectation> all_lines() const;                // Those of the file, and the requirements that it leaves out.
  analysis::DesignVerdict verdict_at(std::uint64_t design);  // For a design that always carries its load. It needs no full evaluation.
  Candidate option(std::uint64_t design);
  Candidate candidate(std::uint64_t design, const Evaluation& evaluation, const Availability& available) const;
  Candidate variant(std::uint64_t design, const Needs& needs) const;  // The design as it would be written for other needs.

  // The full evaluation of the file that is written for a design.
  struct Confirmation;
  const Confirmation& confirm(std::uint64_t design);
  Candidate confirmed(std::uint64_t design);
  bool is_confirmed(std::uint64_t design);             // That evaluation meets all requirements.
  bool needs_longer_simulation(std::uint64_t design);  // No requirement failed, but the simulation left some undecided.
  std::optional<std::uint64_t> search();
  std::optional<std::uint64_t> choose();
  std::optional<std::uint64_t> choose_cheapest();
  std::optional<Candidate> with_larger_disks(const Candidate& choice);  // Absent unless full disks cause a notable part of its failed requests.
  // Implemented in lowest_total.cpp.
  void put_total(const Evaluation& solved, Candidate& design) const;
  void weigh_dearer_designs();
  std::uint64_t lowest_total(std::uint64_t cheapest);
  std::optional<int> paying_disk_gib();
  void add_break_evens(Advice& advice);
  Alternative listed_rival(Candidate rival, Advice& advice);
  // Implemented in advice_whole.cpp.
  void add_whole(Advice& advice);
  // The programs of the installation that need a second replica for their capabilities to reach the target.
  std::vector<std::string> programs_to_double(const Design& whole, const Evaluation& evaluation) const;
  std::vector<std::string> programs_to_double();  // The same for the cheapest design that carries the load.
  void add_warnings(Advice& advice);
  void add_recovery_warnings(Advice& advice) const;
  std::optional<double> cost_with_usual_tasks(const Design& choice) const;
  std::vector<Wording> missed_by(const Confirmation& found) const;
  static constexpr std::size_t most_refuted = 5;  // Designs that their full evaluation may refute before the search ends.

  const Catalogs* catalogs_;
  Needs needs_;
  Offer offer_;
  Choices choices_;
  std::string text_;
  Space space_;
  std::shared_ptr<PriceList> prices_;
  Judge judge_;
  std::optional<std::uint64_t> choice_;
  std::optional<std::uint64_t> shown_;  // The choice or the nearest miss.
  analysis::Report report_;             // Of that design.
  std::set<std::uint64_t> refuted_;
  mutable std::map<std::size_t, std::size_t> warnings_;  // By layout.
  std::size_t fewest_warnings_ = 0;
  int jobs_ = 1;
  std::map<std::uint64_t, std::shared_ptr<const Confirmation>> confirmations_;
  std::map<std::uint64_t, analysis::Metrics> scored_;  // The calculated figures of the designs whose rows have a whole scorecard.
  std::optional<double> hourly_;                       // The cost of an hour of downtime in the bill's currency, if the yearly total decides.
  std::vector<Candidate> weighed_;                     // The designs among which the total has decided.
  std::vector<Candidate> with_smaller_disks_;          // The same of the searches before the disks were enlarged.
  std::vector<Alternative> runners_up_;                // The best designs of the searches for other platforms and another storage.
  // Implemented in plan/rebuild.cpp.
  bool can_rebuild_in_time();
  std::optional<Candidate> without_rebuild_limit(const Judge::Among& among);  // It has no availability.
  std::optional<Candidate> slowly_rebuilt(const Candidate& design);
  std::optional<Candidate> with_tiered_storage(const Candidate& choice);
  // Without a cost of downtime, the simplest design of about the lowest price. Otherwise the cheapest one.
  std::optional<std::uint64_t> preferred(const Aim& aim, const Judge::Among& among, std::optional<std::uint64_t>* passed_over = nullptr);
  std::optional<std::uint64_t> passed_over_;  // The cheapest design, if the search has preferred a simpler one.
};

}  // namespace nines::scenarios
