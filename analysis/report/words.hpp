// Numbers and names as they are said aloud: two or three digits, in a unit that people use.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace nines::analysis {

struct Metric;

std::string said(double value);  // "74", "1,240", "3.5"

struct Time {
  double value = 0;
  const char* unit = "s";
};
Time time_of(double seconds);
std::string time_said(double seconds);                                         // "74 min", "3.7 s", "2.7 h"
std::string size_said(double bytes);                                           // "512 MiB", "2.6 GiB", "412 GiB"
std::string rate_said(double per_s);                                           // "292/s"
std::string once_in(double per_year);                                          // "once in 500 years": what is so rare is known to a digit or two.
std::string money_said(double amount, std::string_view currency);              // "652 USD"
std::string number_of(std::size_t number, const char* one, const char* many);  // "3 brokers"
std::string listed(const std::vector<std::string>& words);                     // "a, b and c"

std::string exact_time_said(double seconds);                           // For a time that the user chose: "3 min 20 s", "4 h".
std::string rate_number(double per_s);                                 // "292", "31,952"
std::string throughput_said(double per_s, std::string_view commands);  // "292 instances/s" for "process instances"; "292/s" if `commands` is empty.
// "131 MB/s" if the size of a command is above 0, and otherwise the same as throughput_said().
std::string load_said(double per_s, double command_bytes, std::string_view commands);
std::string carried_said(double per_s, double command_bytes);  // Likewise, with rate_said().
std::string interval_said(double per_year);                    // The mean time between events: "12 days", "5 months", "500 years".
std::string one_in(double chance);                             // "1 in 1.4 million"
// For layout.survives_zone: "only 1 in 6 installations survives", "67 % of installations survive".
std::string installations_said(const Metric& chance);
std::string capitalized(std::string words);
std::string uncapitalized(std::string words);
std::string rough_money_said(double amount, std::string_view currency);  // To two digits: "6,500 USD".

std::string function_called(std::string_view capability);  // "call-out" gives "outbound connectors".
std::string metric_called(std::string_view name);          // "orders.failover.p99" gives "failover time (p99) of orders".

// Faults of a mode: "region-outage" gives "region outages", "spot/node-loss" "node losses in pool spot".
std::string faults_called(std::string_view mode);

inline constexpr std::size_t readable_columns = 130;  // The line width of sentences between tables.
// Lines of at most so many columns, each begun by `indent`. A word that is longer keeps its line. A number stays with the word after it.
std::string wrapped(std::string_view text, const std::string& indent, std::size_t columns);

}  // namespace nines::analysis
