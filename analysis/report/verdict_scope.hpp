// Completes the scope of a verdict from the figures of a design, and puts it into words.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/detail/verdict.hpp"

namespace nines::analysis {

// `known` is the part that needs no figures. The service level of `verdict` must not be among `requirements`.
void put_scope(VerdictScope known, std::span<const Expectation> requirements, const Metrics& metrics, DesignVerdict& verdict);

bool has_unread(const VerdictScope& scope);
// Requirements are not known to be met while a setting that may matter is unread. put_scope() calls it.
void weigh_unread(DesignVerdict& verdict);

// How the user gets a verdict that depends on an unread setting decided.
inline constexpr const char* unread_advice = "Make sure that the scenario reflects the setting, and list its name under 'confirmed:'.";

// Sentences on what was left out. Unread settings share one, which names the first few.
std::vector<Wording> left_out_said(std::span<const Omission> left_out);

// Sentences on what clients experience although the targets are met. Empty if the targets hold for them too.
Wording caveats_said(const VerdictScope& scope);
std::string requests_caveat(const DesignVerdict& verdict);  // "requests miss 99.95 %", or empty.

std::string guess_said(const Expectation& line);  // "Whether ... holds depends on ...". The line must have a guess.
std::string_view key_of(Omission::Kind kind);     // In JSON: "unread".

}  // namespace nines::analysis
