#include "scenarios/reader/translate/unread_alarms.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <vector>

#include <boost/algorithm/string/split.hpp>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/layout.hpp"

namespace nines::scenarios {
namespace {

// A resource has the subjects of its alarms, and the words by which the name of a setting refers to it.
struct AlarmedResource {
  std::string_view subjects, words;
};

// Alarms that only compare values of the files, such as a request with its limit, are certain and have no row.
constexpr std::array alarmed_resources{
    AlarmedResource{"disk", "disk freespace watermark snapshot compact cleanuppolicy retention tiered"},
    AlarmedResource{"history", "retention ilm archiv rollover historycleanup"},
    AlarmedResource{"backup_interval recovery_region", "backup"},
    AlarmedResource{"quota", "quota compaction"},
    AlarmedResource{"write_size", "messagesize messagemax maxmessage requestbytes payload"},
    AlarmedResource{"memory", "memory rocksdb"},
    AlarmedResource{"pods", "affinity nodeselector toleration topologyspread"},
    AlarmedResource{"probe", "probe"},
    AlarmedResource{"catch_up", "snapshot"},
    AlarmedResource{"requests", "backpressure flowcontrol"},
    AlarmedResource{"one_replica minimum offsets minimum_above_replicas", "insidetheimage ofthecontrollers minin defaultreplication"},
    AlarmedResource{"no_racks two_racks", "rack insidetheimage"},
    AlarmedResource{"buffers", "buffer"}};

std::vector<std::string> words_in(std::string_view text) {
  std::vector<std::string> words;
  boost::algorithm::split(words, text, [](char c) { return c == ' '; });
  return words;
}

std::string letters_of(const std::string& name) {
  std::string letters;
  for (const char c : name)
    if (std::isalpha(static_cast<unsigned char>(c)) != 0) letters += static_cast<char>(std::tolower(c));
  return letters;
}

}  // namespace

std::optional<std::string> unread_setting_about(std::string_view subject, const Errors& unread) {
  for (const AlarmedResource& resource : alarmed_resources) {
    if (std::ranges::count(words_in(resource.subjects), subject) == 0) continue;
    for (const Error& setting : unread)
      for (const std::string& word : words_in(resource.words))
        if (letters_of(setting.what).find(word) != std::string::npos) return setting.what;
  }
  return std::nullopt;
}

analysis::Alarm unless_unread(analysis::Alarm alarm, const Scenario& scenario) {
  const std::optional<std::string> setting = alarm.subjects.empty() ? std::nullopt : unread_setting_about(alarm.subjects.front(), scenario.unread);
  if (!setting) return alarm;
  if (analysis::verdict_of({}, {alarm}).is_ruled_out()) alarm.subjects.emplace_back(analysis::unread_subject);
  alarm.kind = analysis::Alarm::Kind::conditional;
  alarm.text += as_detail(" This may not hold, because nines did not read " + analysis::plain(*setting) + '.');
  return alarm;
}

}  // namespace nines::scenarios
