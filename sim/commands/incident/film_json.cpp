#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/compile.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/page.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/incident/film.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* role_names = R"(["follower","leader","asks","gone","waits","alone","paused","starts","stalls"])";
constexpr const char* span_names = R"(["failover","outage","recovery"])";
constexpr const char* kind_names = R"(["command","append","written","answer","heartbeat","poll","vote","yes","no","hand-over","snapshot"])";

std::int64_t micros(Duration time) { return time / 1us; }
std::int64_t micros(Instant at) { return micros(at - Instant{}); }
std::string quoted(const std::string& text) { return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace); }

// Writes tables as objects of columns.
class Writer {
 public:
  void text(const char* name, const std::string& value) { key(name) += quoted(value); }
  void number(const char* name, std::int64_t value) { key(name) += std::to_string(value); }
  void open(const char* name) {
    key(name) += '{';
    first_ = true;
  }
  void close() {
    out_ += '}';
    first_ = false;
  }
  void raw(const char* name, const char* value) { key(name) += value; }
  template <class Rows, class Value>
  void column(const char* name, const Rows& rows, const Value& value) {
    key(name) += '[';
    bool first = true;
    for (const auto& row : rows) {
      if (!first) out_ += ',';
      first = false;
      if constexpr (std::is_convertible_v<decltype(value(row)), std::string>)
        out_ += quoted(value(row));
      else
        fmt::format_to(std::back_inserter(out_), FMT_COMPILE("{}"), static_cast<std::int64_t>(value(row)));
    }
    out_ += ']';
  }
  std::string finish() { return std::move(out_) + "}"; }

 private:
  std::string& key(const char* name) {
    out_ += first_ ? "\"" : ",\n\"";
    first_ = false;
    return (out_ += name) += "\":";
  }
  std::string out_ = "{";
  bool first_ = true;
};

void write_figure(const char* name, const IncidentResult::Figure& figure, Writer& out) {
  out.open(name);
  out.raw("value", figure.value ? fmt::format("{}", *figure.value).c_str() : "null");
  out.text("text", figure.text);
  out.text("label", figure.label);
  out.text("note", figure.note);
  out.close();
}

void write_result(const Film& film, Writer& out) {
  constexpr std::array outcomes{"recovers", "slowly", "stays_down", "unknown"};
  out.open("result");
  out.text("outcome", outcomes.at(static_cast<std::size_t>(film.result.outcome)));
  out.text("verdict", film.result.verdict);
  write_figure("failed", film.result.failed, out);
  write_figure("stopped", film.result.stopped, out);
  write_figure("recovery", film.result.recovery, out);
  out.column("alarms", film.answer.alarms, [](const std::string& alarm) { return alarm; });
  out.close();
  out.open("answer");
  out.column("label", film.answer.lines, [](const analysis::AnswerLine& line) { return line.figure; });
  out.column("words", film.answer.lines, [](const analysis::AnswerLine& line) { return line.words; });
  out.close();
}

void write_states(const Film& film, Writer& out) {
  const Instant end = Instant{} + film.length;
  out.open("faults");
  out.column("at", film.faults, [](const IncidentFault& f) { return micros(std::max(f.from, Instant{})); });
  out.column("until", film.faults, [&](const IncidentFault& f) { return micros(std::clamp(f.to, Instant{}, end)); });
  out.column("label", film.faults, [](const IncidentFault& f) { return f.short_label; });
  out.column("lasts", film.faults, [&](const IncidentFault& f) {
    return f.from >= Instant{} && f.to < end ? analysis::exact_time_said(seconds(f.to - f.from)) : std::string();
  });
  out.close();
  out.open("place_faults");
  out.column("at", film.place_faults, [](const Film::PlaceFault& f) { return micros(f.at); });
  out.column("until", film.place_faults, [](const Film::PlaceFault& f) { return micros(f.until); });
  out.column("place", film.place_faults, [](const Film::PlaceFault& f) { return f.place; });
  out.close();
  out.text("counted", film.has_write_minimum ? "in sync" : "up");
  out.open("quorums");
  out.column("at", film.quorums, [](const Film::Quorum& q) { return micros(q.at); });
  out.column("partition", film.quorums, [](const Film::Quorum& q) { return q.partition; });
  out.column("up", film.quorums, [](const Film::Quorum& q) { return q.up; });
  out.column("of", film.quorums, [](const Film::Quorum& q) { return q.of; });
  out.column("needed", film.quorums, [](const Film::Quorum& q) { return q.needed; });
  out.column("lost", film.quorums, [](const Film::Quorum& q) { return q.is_lost; });
  out.close();
}

}  // namespace

std::string json(const Film& film) {
  const auto at = [](const auto& row) { return micros(row.at); };
  const auto replica = [](const auto& row) { return row.replica; };
  Writer out;
  out.text("format", "nines-film/1");
  out.text("scenario", film.scenario);
  out.text("title", film.title);
  out.text("subtitle", film.subtitle);
  out.text("cluster", film.cluster);
  out.number("partition", film.partition);
  out.number("length", micros(film.length));
  if (const Film usual; film.broker_noun != usual.broker_noun || film.partition_noun != usual.partition_noun || film.has_own_sites) {
    out.open("nouns");
    out.text("broker", film.broker_noun);
    out.text("partition", film.partition_noun);
    if (film.has_own_sites) {
      out.text("zone", analysis::own_places.zone);
      out.text("region", analysis::own_places.region);
    }
    out.close();
  }
  out.open("places");
  out.column("name", film.places, [](const Film::Place& p) { return p.name; });
  out.column("kind", film.places, [](const Film::Place& p) { return std::string(p.is_region ? "region" : "zone"); });
  out.column("in", film.places, [](const Film::Place& p) { return p.in; });
  out.close();
  out.open("brokers");
  out.column("name", film.brokers, [](const Film::Broker& b) { return b.name; });
  out.column("place", film.brokers, [](const Film::Broker& b) { return b.place; });
  out.close();
  out.open("replicas");
  out.column("partition", film.replicas, [](const Film::Replica& r) { return r.partition; });
  out.column("broker", film.replicas, [](const Film::Replica& r) { return r.broker; });
  out.close();
  out.open("roles");
  out.raw("names", role_names);
  out.column("at", film.roles, at);
  out.column("replica", film.roles, replica);
  out.column("role", film.roles, [](const Film::RoleChange& r) { return r.role; });
  out.close();
  out.open("messages");
  out.raw("names", kind_names);
  out.column("at", film.messages, at);
  out.column("kind", film.messages, [](const Film::Message& m) { return m.kind; });
  out.column("took", film.messages, [](const Film::Message& m) { return m.took > 0ns ? std::max<std::int64_t>(1, micros(m.took)) : 0; });
  out.column("from", film.messages, [](const Film::Message& m) { return m.from; });
  out.column("to", film.messages, [](const Film::Message& m) { return m.to; });
  out.close();
  out.open("entries");
  out.column("at", film.entries, at);
  out.column("replica", film.entries, replica);
  out.column("written", film.entries, [](const Film::Entries& e) { return e.written; });
  out.column("committed", film.entries, [](const Film::Entries& e) { return e.committed; });
  out.close();
  out.open("clients");
  out.column("at", film.clients, at);
  out.column("answered", film.clients, [](const Film::Clients& c) { return c.answered; });
  out.column("unanswered", film.clients, [](const Film::Clients& c) { return c.unanswered; });
  out.close();
  out.open("events");
  out.column("at", film.events, at);
  out.column("mark", film.events, [](const Film::Event& e) { return e.mark; });
  out.column("text", film.events, [](const Film::Event& e) { return e.text; });
  out.column("why", film.events, [](const Film::Event& e) { return e.why; });
  out.column("partition", film.events, [](const Film::Event& e) { return e.partition; });
  out.close();
  out.open("spans");
  out.raw("names", span_names);
  out.column("at", film.spans, at);
  out.column("until", film.spans, [](const Film::Span& s) { return micros(s.until); });
  out.column("kind", film.spans, [](const Film::Span& s) { return s.kind; });
  out.close();
  write_states(film, out);
  write_result(film, out);
  return out.finish();
}

std::string html(const Film& film) { return analysis::page("film", json(film)); }

std::string html(const Film& one, const Film& other, const std::vector<std::string>& notes) {
  Writer out;
  out.text("format", "nines-films/1");
  out.column("notes", notes, [](const std::string& note) { return note; });
  out.raw("films", ('[' + json(one) + ",\n" + json(other) + ']').c_str());
  return analysis::page("film", out.finish());
}

}  // namespace nines::scenarios
