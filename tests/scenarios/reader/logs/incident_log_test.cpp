// Tests the forms of logs: tables with other names, lists of incidents in JSON, and range queries of Prometheus.
#include "scenarios/reader/logs/incident_log.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "scenarios/reader/logs/log_json.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace incident_log_test {

using namespace std::chrono_literals;
using testing::HasSubstr;

IncidentLog log_of(const std::string& text, const IncidentColumns& columns = {}, const LogCoverage& stated = {}) {
  auto log = read_log(text, "log", columns, SettingStyle::option, stated);
  EXPECT_TRUE(log) << lines(log.error());
  return log.value_or(IncidentLog{});
}

// "element seconds" for each record, or the errors.
std::string outages(const std::string& text, const IncidentColumns& columns = {}, const LogCoverage& stated = {}) {
  const auto log = read_log(text, "log", columns, SettingStyle::option, stated);
  if (!log) return lines(log.error());
  std::string out;
  for (const IncidentRecord& record : log->records) out += record.element + ' ' + std::to_string((record.end - record.start) / 1s) + ';';
  return out;
}

IncidentColumns where(std::vector<std::pair<std::string, std::string>> conditions) {
  IncidentColumns columns;
  columns.where = std::move(conditions);
  return columns;
}

const std::string pager_export =
    "id,incident_number,service_name,created_on,seconds_to_first_ack,seconds_to_resolve,urgency\n"
    "P1,1,orders,2024-03-09T22:00:00-05:00,40,900,high\nP2,2,billing,2024-07-01T09:00:00-04:00,,120,low\n";

const std::string status_page = R"({"page": {"name": "Shop", "updated_at": "2024-12-01T00:00:00Z"},
"components": [{"name": "API", "created_at": "2020-01-01T00:00:00Z", "start_date": null}],
"incidents": [
{"name": "Slow", "impact": "minor", "created_at": "2024-06-01T10:05:00.123+02:00", "started_at": "2024-06-01T10:00:00.000+02:00",
 "resolved_at": "2024-06-01T10:20:00.000+02:00", "incident_updates": [{"body": "Fixed", "created_at": "2024-06-01T10:20:00+02:00"}],
 "components": [{"name": "API"}, {"name": "Web, mobile"}]},
{"name": "Down", "impact": "critical", "created_at": "2024-02-01T10:00:00.000+01:00", "started_at": null,
 "resolved_at": "2024-02-01T11:00:00.000+01:00", "components": [{"name": "API"}]}
]}
)";

// A series with one sample a minute: '1', '0', or '.' for a missing one.
std::string series(const std::string& labels, const std::string& samples) {
  std::string values;
  for (std::size_t i = 0; i < samples.size(); ++i)
    if (samples[i] != '.') values += (values.empty() ? "[" : ",[") + std::to_string(1'700'000'000 + 60 * i) + ".5,\"" + samples[i] + "\"]";
  return "{\"metric\":{" + labels + "},\"values\":[" + values + "]}";
}
std::string answer(const std::string& all) { return R"({"status":"success","data":{"resultType":"matrix","result":[)" + all + "]}}\n"; }
std::string two_targets(const std::string& a, const std::string& b) {
  return answer(series(R"("__name__":"up","instance":"a")", a) + ",\n" + series(R"("__name__":"up","instance":"b")", b));
}

TEST(IncidentLog, ASingleSystemNeedsNoColumnForTheElement) {
  const std::string text = "start,end\n2024-05-01 08:00,2024-05-01 08:20\n";
  EXPECT_EQ(outages(text), " 1200;");
  EXPECT_EQ(log_of(text).subject, IncidentLog::Subject::one_system);
  EXPECT_THAT(outages(text, {}, {.elements = 3}), HasSubstr("there is no column named 'element'"));
  EXPECT_EQ(outages("Start Time (UTC);End Time (UTC);Host\n01.05.2024 08:00;01.05.2024 08:20;db1\n"), "db1 1200;");
}

TEST(IncidentLog, TheNameOfAColumnGivesItsUnit) {
  EXPECT_EQ(outages(pager_export), " 900; 120;");
  EXPECT_EQ(outages(pager_export, {}, {.elements = 2}), "orders 900;billing 120;");
  EXPECT_THAT(lines(log_of(pager_export).warnings), HasSubstr("whatever 'service_name' says: billing (1), orders (1)"));
  for (const char* row :
       {"durationMs\n2024-05-01,90000", "minutes_down\n2024-05-01,1.5", "seconds\n2024-05-01,9.00E+01", "Downtime [hrs]\n2024-05-01,0.025"})
    EXPECT_EQ(outages(std::string("start,") + row), " 90;") << row;
  EXPECT_THAT(outages("start,seconds_to_first_ack\n2024-05-01,90"), HasSubstr("there is no column named 'end'"));
  const std::string bare = "start,Down Time\n2024-05-01,3\n";
  EXPECT_THAT(outages(bare), HasSubstr("'--duration-unit min'"));
  IncidentColumns in_minutes;
  in_minutes.duration_unit = "min";
  EXPECT_EQ(outages(bare, in_minutes), " 180;");
}

TEST(IncidentLog, TimesWithoutAUnitAreAQuestionIfSecondsFillLittleOfTheWindow) {
  const std::string rows = "3.5,3.75,a\n300,300.5,b\n", text = "start,end,element\n" + rows;
  EXPECT_THAT(outages(text, {}, {.window = year}),
              HasSubstr("2:1: 'start' is '3.5': in which unit? As seconds, the log spans 5 min of a window of 365 days; as days, it spans 297 days"));
  IncidentColumns columns;
  columns.dates = Dates::days;
  EXPECT_EQ(outages(text, columns, {.window = year}), "a 21600;b 43200;");
  EXPECT_EQ(outages("start (h),end (h),element\n" + rows, {}, {.window = year}), "a 900;b 1800;");
  EXPECT_EQ(outages("start,end,element\n100,160,a\n9000000,9000030,a\n", {}, {.window = year}), "a 60;a 30;");
  EXPECT_EQ(outages("start,end,element\n1700000000,1700000060,a\n", {}, {.window = year}), "a 60;");
  EXPECT_EQ(outages("start,end,element\n1700000000000,1700000060000,a\n", {}, {.window = year}), "a 60;");
}

TEST(IncidentLog, ACellMayNameSeveralElements) {
  const auto log = [](const std::string& cell) { return "start,end,element\n0,5,\"" + cell + "\"\n"; };
  for (const char* cell : {"db1, db2", "db1;db2", "db1 db2", "db1 and db2", "db1+db2", "db1/db2", "db1\ndb2"}) {
    EXPECT_EQ(outages(log(cell)), "db1 5;db2 5;") << cell;
    EXPECT_TRUE(log_of(log(cell)).warnings.empty()) << cell;
  }
  for (const std::string cell : {"node 1", "us-east-1/a", "rack1/node2", "3/12", "Identity and Access"}) EXPECT_EQ(outages(log(cell)), cell + " 5;");
  EXPECT_THAT(lines(log_of(log("castor, pollux")).warnings), HasSubstr("'castor, pollux' is read as 2 elements"));
  EXPECT_THAT(lines(log_of(log("Hall 3, rack 5")).warnings), HasSubstr("is read as 1 element;"));
  EXPECT_EQ(outages(log("db1, db2"), where({{"element", "db2"}})), "db2 5;");
}

TEST(IncidentLog, AStatusPageIsOneSystemUnlessItsComponentsAreAskedFor) {
  EXPECT_EQ(outages(status_page), " 1200; 3600;");
  EXPECT_EQ(log_of(status_page).records[1].line, 7);
  EXPECT_THAT(lines(log_of(status_page).warnings), HasSubstr("whatever 'impact' says: critical (1), minor (1)"));
  EXPECT_EQ(outages(status_page, {}, {.elements = 2}), "API 1200;Web, mobile 1200;API 3600;");
  EXPECT_EQ(outages(status_page, where({{"components", "Web, mobile"}})), " 1200;");
  EXPECT_EQ(outages(status_page, where({{"impact", "major"}, {"impact", "critical"}})), " 3600;");
  EXPECT_EQ(outages(R"({"components": [{"created_at": "2020-01-01"}], "incidents": []})"), "");
}

TEST(IncidentLog, OpenAndBackwardIncidentsOfAFeedAreWarnings) {
  const std::string feed = R"([
{"begin": "2024-04-03T00:00:00+00:00", "created": "2024-04-03T00:30:00+00:00", "modified": "2024-04-03T02:00:00+00:00"},
{"begin": "2024-03-02T05:00:00+00:00", "end": "2024-03-02T04:00:00+00:00"},
{"begin": "2024-03-01T00:00:00+00:00", "created": "2024-03-01T00:09:00+00:00", "end": "2024-03-01T00:10:00+00:00"}])";
  EXPECT_EQ(outages(feed), " 7200; 600;");
  const std::string warnings = lines(log_of(feed).warnings);
  EXPECT_THAT(warnings, HasSubstr("3:1: left out: 1 incident with an end before the start"));
  EXPECT_THAT(warnings, HasSubstr("2:1: incidents without an end (1) count until 2024-04-03T02:00Z"));
}

TEST(IncidentLog, ListsAreFoundInPagesLinesAndNestedKeys) {
  const std::string one = R"({"id": 1, "startsAt": "2024-01-01T00:00:00Z", "endsAt": "2024-01-01T00:01:00Z", "labels": {"instance": "a"}})";
  const std::string page = R"({"start": "2024-01-01", "end": "2025-01-01", "incidents": [)" + one + "]}";
  for (const std::string& text :
       {fmt::format("{0}\n{0}", one), page + page, fmt::format("[{0},{0}]", page), fmt::format(R"({{"data": {{"items": [{0},{0}]}}}})", one)})
    EXPECT_EQ(outages(text), "a 60;a 60;") << text;
  EXPECT_EQ(outages(R"({"data": [{"attributes": {"started_at": 1700000000, "resolved_at": 1700000009}}]})"), " 9;");
}

TEST(IncidentLog, AMaintenanceStartsWhenItIsScheduled) {
  EXPECT_EQ(outages(R"([
{"status": "scheduled", "started_at": "2024-06-01T00:00:00Z", "scheduled_for": "2024-09-01T00:00:00Z", "resolved_at": null},
{"status": "completed", "started_at": "2024-03-01T00:00:00Z", "scheduled_for": "2024-03-15T00:00:00Z", "resolved_at": "2024-03-15T00:30:00Z"},
{"status": "resolved", "started_at": "2024-02-01T00:00:00Z", "scheduled_for": null, "resolved_at": "2024-02-01T00:01:00Z"}])"),
            " 1800; 60;");
}

TEST(IncidentLog, AClosedIncidentWithoutAnEndLastsUntilItsLastChange) {
  const std::string feed = R"([{"status": "resolved", "created_at": "2024-01-01T00:00Z", "updated_at": "2024-01-01T00:05Z", "resolved_at": null},
{"status": "resolved", "created_at": "2024-12-01T00:00Z", "updated_at": "2024-12-09T00:00Z", "resolved_at": "2024-12-01T00:01Z"}])";
  EXPECT_EQ(outages(feed), " 300; 60;");
  EXPECT_THAT(lines(log_of(feed).warnings), HasSubstr("closed incidents without an end (1) count until 'updated_at'"));
}

TEST(IncidentLog, OpsgenieAndPagerDutyAreReadWithoutAnEnd) {
  EXPECT_EQ(outages(R"({"data": [{"createdAt": "2024-01-01T00:00Z", "updatedAt": "2024-01-03T00:00Z", "report": {"closeTime": 90000}}]})"), " 90;");
  EXPECT_EQ(outages(R"({"data": [{"createdAt": "2024-01-01", "impactStartDate": "2024-01-02T00:00Z", "impactEndDate": "2024-01-02T00:02Z"}]})"),
            " 120;");
  EXPECT_EQ(outages("TinyId,CreatedAt,CloseTime\n7,1700000000000,45000\n"), " 45;");
  const std::string alerts = "TinyID,Status,CreatedAt,UpdatedAt\n7,closed,1700000000000,1700000030000\n";
  EXPECT_TRUE(is_log(alerts));
  EXPECT_EQ(outages(alerts), " 30;");
  EXPECT_THAT(lines(log_of(alerts).warnings), HasSubstr("counts until 'UpdatedAt', its last change"));
  const std::string page = R"({"incidents": [{"created_at": "2024-01-01T00:00Z", "last_status_change_at": "2024-01-01T00:04Z"}], "more": true})";
  EXPECT_EQ(outages(page), " 240;");
  EXPECT_THAT(lines(log_of(page).warnings), HasSubstr("more pages follow"));
  EXPECT_FALSE(is_log("name,created_at,updated_at\na,2024-01-01,2024-01-02\n")) << "any table of a database has these columns";
}

TEST(IncidentLog, RowsAboutUptimeAreNoOutages) {
  const std::string head = "Event,Date-Time,Duration\n", up = "Up,2024-05-01 08:07,900h\n", text = head + up + "Down,2024-05-01 08:00,7min\n";
  EXPECT_EQ(outages(text), " 420;");
  EXPECT_THAT(lines(log_of(text).warnings), HasSubstr("left out 1 row whose 'Event' does not mean an outage"));
  EXPECT_EQ(lines(log_of(text, where({{"Event", "Down"}})).warnings), "");
  EXPECT_THAT(lines(log_of(head + up).warnings), HasSubstr("'Event' is 'Up', but every row counts as an outage"));
}

TEST(IncidentLog, ADayAndItsTimeMayStandInTwoColumns) {
  EXPECT_EQ(outages("Start Date,Start Time,End Date,End Time\n2024-05-01,23:00,2024-05-03,1:00 AM\n"), " 93600;");
  EXPECT_EQ(outages("date,start,end\n2024-05-01,10:00,10:30\n2024-05-02,23:50,00:10\n"), " 1800; 1200;");
  EXPECT_EQ(log_of("date,time,minutes\n1970-01-02,10:00,5\n").records.at(0).start, 34h);
  EXPECT_THAT(outages("date,start,end\n2024-05-01,10:00,10:30\n,11:00,11:30\n"), HasSubstr("3:1: 'start' is '11:00'"));
}

TEST(IncidentLog, AGermanSheetIsReadAsExcelSavesIt) {
  const IncidentLog log = log_of("Ausf\xe4lle;;;;\r\nDatum;Beginn;Ende;Rechner;Ursache\r\n01.05.2024;08:00;09:30;db1;St\xf6rung \x96 Netz\r\n");
  ASSERT_EQ(log.records.size(), 1U);
  EXPECT_EQ(log.records[0].end - log.records[0].start, 90min);
  EXPECT_EQ(log.records[0].element, "db1");
  EXPECT_EQ(log.records[0].cause, "Störung – Netz");
  EXPECT_EQ(outages("Beginn;Dauer (Std.)\n01.05.2024 08:00;1,5\n"), " 5400;");
  EXPECT_THAT(outages("start,end,cause\n0,1,ä \xf6\n"), HasSubstr("not valid UTF-8")) << "damaged UTF-8 is no other encoding";
}

TEST(IncidentLog, TimesMayHaveALongerNameAWeekdayOrTheNameOfTheirZone) {
  EXPECT_EQ(outages("created,downtime_start,downtime_end\n2020-01-01,2024-05-01 08:00,2024-05-01 08:01\n"), " 60;");
  EXPECT_EQ(outages("start;end\nWed, 01 May 2024 08:00:00 GMT;Wednesday 01 May 2024 08:01:00 GMT\n"), " 60;");
  EXPECT_EQ(outages("start,end\n2024-05-01 08:00:00 +0000 UTC,2024-05-01 10:01:00 +0200 CEST\n"), " 60;");
}

TEST(IncidentLog, LengthsThatContradictTheEndsAreAWarning) {
  const std::string head = "start,end,minutes\n";
  EXPECT_THAT(lines(log_of(head + "2024-05-01,2024-05-02,30\n").warnings), HasSubstr("but 'minutes' adds up to 30 min"));
  EXPECT_EQ(lines(log_of(head + "2024-05-01 08:00,2024-05-01 08:30,30\n").warnings), "");
}

TEST(IncidentLog, AConditionThatNoRowMeetsNamesTheValues) {
  EXPECT_THAT(lines(log_of(status_page, where({{"impact", "Minor"}, {"impact", "critical"}})).warnings),
              HasSubstr("no record has 'Minor' in 'impact', which has critical (1), minor (1)"));
  EXPECT_THAT(lines(log_of(status_page).warnings), HasSubstr("'--where impact=critical'"));
}

TEST(IncidentLog, ARangeQuerySaysItsElementsAndItsWindow) {
  const std::string text = two_targets("1100111", "1111111");
  EXPECT_EQ(outages(text), "a 120;");
  const IncidentLog log = log_of(text);
  EXPECT_EQ(log.coverage.elements, 2U);
  EXPECT_EQ(log.coverage.window, Duration{6min});
  EXPECT_EQ(lines(log.warnings), "");
  EXPECT_TRUE(log_of(two_targets("1111100", "1111111")).records.at(0).is_open);
  EXPECT_EQ(outages('[' + series(R"("instance":"a")", "101") + ']'), "a 60;") << "as promtool prints it";
  EXPECT_EQ(outages(two_targets("110", "111") + two_targets("..001", "..111")), "a 120;") << "two answers in a row";
}

TEST(IncidentLog, MissingSamplesAreNeitherUptimeNorDowntime) {
  const std::string text = two_targets("110...11111", "11111111111");
  EXPECT_EQ(outages(text), "a 60;");
  EXPECT_NEAR(log_of(text).observed, 17.0 / 20, 1e-12);
  EXPECT_THAT(lines(log_of(text).warnings), HasSubstr("samples are missing for 3 min"));
  IncidentColumns columns;
  columns.gaps = MissingSamples::down;
  EXPECT_EQ(outages(text, columns), "a 240;");
  EXPECT_EQ(log_of(text, columns).observed, 1);
  EXPECT_EQ(outages(two_targets("110..011", "11111111")), "a 240;") << "down before and after the gap";
  EXPECT_NEAR(log_of(two_targets("11111", "..111")).observed, 6.0 / 8, 1e-12);
  const std::string only_zeros = two_targets("00....0", "...00..");
  EXPECT_EQ(outages(only_zeros), "a 120;a 60;b 120;");
  EXPECT_FALSE(log_of(only_zeros).coverage.window);
}

TEST(IncidentLog, APodThatChangesItsAddressIsOneElement) {
  const std::string text = answer(series(R"("job":"zeebe","pod":"z-0","instance":"10.0.0.1")", "11000..") + ',' +
                                  series(R"("job":"zeebe","pod":"z-0","instance":"10.0.0.2")", "....111") + ',' +
                                  series(R"("job":"web","pod":"w-0","instance":"10.0.0.3")", "1011111"));
  EXPECT_EQ(outages(text), "z-0 120;w-0 60;");
  EXPECT_THAT(lines(log_of(text).warnings), HasSubstr("'--where job=zeebe'"));
  EXPECT_EQ(log_of(text, where({{"job", "zeebe"}})).coverage.elements, 1U);
  EXPECT_THAT(outages(text, where({{"jobs", "zeebe"}})), HasSubstr("there is no label named 'jobs'; did you mean 'job'?"));
}

TEST(IncidentLog, ASidecarThatIsUpDoesNotHideTheOutageOfItsPod) {
  for (const std::string label : {"job", "container", "endpoint"}) {
    const auto target = [&](const char* value) { return fmt::format(R"("pod":"z-0","{}":"{}")", label, value); };
    const std::string text = answer(series(target("zeebe"), "10011") + ',' + series(target("proxy"), "11111"));
    EXPECT_EQ(outages(text), "z-0/zeebe 120;");
    EXPECT_THAT(lines(log_of(text).warnings), HasSubstr("'--where " + label + "=zeebe'"));
    EXPECT_EQ(outages(text, where({{label, "zeebe"}})), "z-0 120;");
  }
  const std::string ports = answer(series(R"("pod":"z-0","instance":"a:1")", "10011") + ',' + series(R"("pod":"z-0","instance":"a:2")", "11111"));
  EXPECT_THAT(lines(log_of(ports).warnings), HasSubstr("series of one element disagree for 2 min"));
}

TEST(IncidentLog, DowntimeThatMayBeAFlawOfTheMonitoringIsAWarning) {
  IncidentColumns columns;
  columns.gaps = MissingSamples::down;
  EXPECT_THAT(lines(log_of(two_targets("111...111", "1111..111"), columns).warnings), HasSubstr("no series has samples for 2 min"));
  EXPECT_EQ(lines(log_of(two_targets("111...111", "111111111"), columns).warnings), "");
  EXPECT_THAT(lines(log_of(two_targets("111", "000")).warnings), HasSubstr("never up (1), such as 'b'"));
}

TEST(IncidentLog, OtherJsonIsRefusedWithItsLine) {
  EXPECT_THAT(outages(two_targets("11", "17")), HasSubstr("2:1: a sample is '7'; expected 1 for up or 0 for down"));
  EXPECT_THAT(outages(answer(R"({"metric":{},"value":[1,"1"]})")), HasSubstr("save the response of /api/v1/query_range"));
  EXPECT_THAT(outages(answer("")), HasSubstr("the query found no samples"));
  EXPECT_THAT(outages(R"({"status":"error","errorType":"bad_data","error":"too many points"})"), HasSubstr("an error: too many points"));
  EXPECT_THAT(outages(R"({"message": "Not Found"})"), HasSubstr("this JSON has no list of incidents"));
  EXPECT_THAT(outages("[\n{\"start\": 1,\n  \"end\" 2}]"), HasSubstr("3:"));
  EXPECT_THAT(outages(status_page.substr(0, 300)), HasSubstr("not valid JSON"));
  EXPECT_THAT(outages(std::string(json_most_levels + 1, '[')), HasSubstr("nested more than 32 levels"));
  std::string keys = "[{\"start\":1";
  for (int i = 0; i < 500; ++i) keys += ",\"k" + std::to_string(i) + "\":1";
  EXPECT_THAT(outages(keys + "}]"), HasSubstr("more than 500 different keys"));
  EXPECT_THAT(outages("start,duration\n9000000000,99years\n"), HasSubstr("it ends after the year 2261"));
  EXPECT_THAT(outages("start,end\n1700-01-01,2250-01-01\n"), HasSubstr("more than 200 years"));
}

TEST(IncidentLog, EveryFormIsReadInEveryEncoding) {
  const auto with_line_ends = [](const std::string& text, const std::string& end) {
    std::string out;
    for (const char c : text) out += c == '\n' ? end : std::string(1, c);
    return out;
  };
  const auto utf16 = [](const std::string& text) {
    std::string out = "\xff\xfe";
    for (const char c : text) out += std::string{c, '\0'};
    return out;
  };
  for (const std::string& text : {pager_export, status_page, two_targets("1100111", "1111101")}) {
    for (const std::string& saved :
         {with_line_ends(text, "\r\n"), with_line_ends(text, "\r"), "\xef\xbb\xbf" + text, utf16(with_line_ends(text, "\r\n"))}) {
      EXPECT_TRUE(is_log(saved)) << text;
      EXPECT_EQ(outages(saved), outages(text));
      EXPECT_EQ(log_of(saved).records.at(1).line, log_of(text).records.at(1).line);
    }
  }
  EXPECT_EQ(outages("Incidents of 2024,,,,,,\n\n" + pager_export), outages(pager_export));
}

TEST(IncidentLog, OtherFilesAreNoLogs) {
  for (const std::string& text : {three_zones(), std::string("# start, end, cause\na: 1\n"), std::string("at\n1.5\n"), std::string("[]"), std::string(),
                                  std::string(R"({"kind": "List", "items": [{"kind": "Pod", "status": {"startTime": "2024-01-01T00:00:00Z"}}]})"),
                                  std::string(R"({"brokers": [{"nodeId": 0, "host": "a"}], "clusterSize": 1})")})
    EXPECT_FALSE(is_log(text)) << text;
}

// The scenario after it has read the log as its trace.
Result<Scenario> replay_of(const std::string& trace, const std::string& log, const std::string& years) {
  auto scenario = read_scenario(three_zones("catalogs: {faults: none}\nfaults: {trace: " + trace + "}\nsimulation: {years: " + years + "}\n"),
                                "file.yaml", catalogs());
  if (!scenario) return scenario;
  if (auto read = read_trace(log, "log", *scenario); !read) return fail(read.error());
  return scenario;
}

TEST(IncidentLog, ATraceCanSayWhichWindowItsLogCovers) {
  const auto replay = replay_of("{file: log, window: 1year, where: {impact: [minor, critical]}}", status_page, "1");
  ASSERT_TRUE(replay) << lines(replay.error());
  EXPECT_EQ(replay->trace->length, year);
  EXPECT_EQ(replay->trace->scope, failure::Scope::cluster);
  EXPECT_EQ(replay->trace->faults.size(), 2U);
  EXPECT_THAT(lines(replay->warnings), HasSubstr("each record hits the whole cluster"));
  EXPECT_THAT(lines(replay_of("log", status_page, "1").error()), HasSubstr("'window: 1year'"));
  EXPECT_THAT(lines(replay_of("{file: log, window: 30days}", status_page, "0.01").error()), HasSubstr("more than its 'window'"));
}

TEST(IncidentLog, AReplayWarnsWhereItsDowntimeIsNotTheLogs) {
  const std::string log = "start,end,element\n2024-01-01,2024-01-02,brokers-0\n2024-07-01,2024-07-02,brokers-1\n";
  const auto warnings = [](const std::string& trace, const std::string& text, const std::string& years) {
    const auto replay = replay_of(trace, text, years);
    return lines(replay ? replay->warnings : replay.error());
  };
  const std::string without_window = warnings("log", log + "2024-03-01,2024-03-01,brokers-2\n", "0.25");
  EXPECT_THAT(without_window, HasSubstr("from its first record to its last, 183 days"));
  EXPECT_THAT(without_window, HasSubstr("misses 1 of its 3 faults"));
  EXPECT_THAT(without_window, HasSubstr("zero-length records (1)"));
  EXPECT_THAT(warnings("{file: log, window: 1year, rotate: true}", log, "0.25"), testing::Not(HasSubstr("trace")));
}

TEST(IncidentLog, ARecordAboutAllElementsIsReplayedForEach) {
  const auto replay = replay_of("{file: log, window: 1year, elements: in-order}", "start,duration,element\n2024-01-01,1h,all\n2024-01-01,2h,x\n", "1");
  ASSERT_TRUE(replay) << lines(replay.error());
  std::map<std::string, Duration> down;
  for (const auto& fault : replay->trace->faults) down[fault.element] += fault.end - fault.begin;
  EXPECT_EQ(down, (std::map<std::string, Duration>{{"brokers-0", 2h}, {"brokers-1", 1h}, {"brokers-2", 1h}}));
}

TEST(IncidentLog, ATraceOfARangeQueryBeginsWithItsFirstSample) {
  const auto replay = replay_of("{file: log, elements: in-order}", two_targets(std::string(601, '1'), "11100" + std::string(596, '1')), "0.001");
  ASSERT_TRUE(replay) << lines(replay.error());
  EXPECT_EQ(replay->trace->length, 10h);
  ASSERT_EQ(replay->trace->faults.size(), 1U);
  EXPECT_EQ(replay->trace->faults[0].element, "brokers-1");
  EXPECT_EQ(replay->trace->faults[0].begin, 3min);
}

}  // namespace incident_log_test
}  // namespace nines::scenarios
