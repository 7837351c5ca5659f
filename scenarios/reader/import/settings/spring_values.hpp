// Reads values as Spring Boot does in the settings of a broker. Each function returns nothing for a text that is no such value.
#pragma once

#include <optional>
#include <string_view>

namespace nines::scenarios {

std::optional<double> spring_seconds(std::string_view text);  // "15s", "5m" (minutes), "PT5M", or "2500" (milliseconds).
std::optional<double> spring_bytes(std::string_view text);    // "2GB" is 2 x 1024^3 bytes. A number alone counts bytes.
std::optional<bool> spring_flag(std::string_view text);

// The longest time in seconds between two runs of a schedule: a duration such as "PT1H", or a cron expression of six fields such as "0 10 * * * *".
// Expressions that name days of the month or months are not read.
std::optional<double> schedule_seconds(std::string_view text);

}  // namespace nines::scenarios
