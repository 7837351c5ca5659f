// Checks the `expect:` lines of a scenario against the metrics of a run. A line passes if the whole 95 % interval meets it, fails if no part of the
// interval does, and is undecided otherwise. Exact values are compared directly.
#pragma once

#include <vector>

#include "analysis/report/report.hpp"
#include "analysis/stats/metric.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// A line without a cluster is about the metrics of all clusters.
bool is_about(const Expectation& line, const analysis::Metric& metric);

// Whether the metric comes from a closed form. More replications do not narrow its interval, so its value is compared directly.
bool is_closed_form(const analysis::Metric& metric);

// Returns one verdict per line. In a scenario with several clusters, a metric without a cluster's name applies to each of them, and the worst cluster
// decides.
std::vector<analysis::Expectation> judge(const std::vector<Expectation>& expected, const analysis::Metrics& metrics);

double highest_load(const analysis::Subject& subject);  // Of its clusters.

// Marks passed lines that would fail at some value within the catalogue's ranges: their verdict depends on a guess. Call it after the bands have been
// added to `metrics`. A line on the healthy throughput is a margin, and needs no note, if the whole range carries a `load` above 0.
void note_guesses(const std::vector<Expectation>& expected, const analysis::Metrics& metrics, std::vector<analysis::Expectation>& judged, double load = 0);

// Returns the worst verdict: failed, then undecided, then passed. Without any lines, the result is passed.
analysis::Verdict worst(const std::vector<analysis::Expectation>& judged);

// Whether more simulation can decide the undecided lines. It cannot if they only lack a price in the catalogue.
bool can_be_settled(const std::vector<Expectation>& expected, const std::vector<analysis::Expectation>& judged);

}  // namespace nines::scenarios
