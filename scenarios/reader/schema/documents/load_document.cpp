#include "scenarios/reader/schema/documents/load_document.hpp"

#include <algorithm>

#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// A rate, also in the words of `nines advise`: "300,000/day", "5M a year", "100 tasks/s".
struct LoadRate {
  using Value = StatedLoad;
  static bool read(const Node& node, StatedLoad& out, Context& context) {
    const auto stated = node.kind == Node::Kind::scalar ? read_load(node.text) : std::nullopt;
    if (stated && !read_rate(node.text) && stated->count >= 0 && stated->count / stated->unit_s <= 1e9) {
      out = *stated;
      context.explain(node, node.text);
      return true;
    }
    double per_s = 0;
    if (!Rate::read(node, per_s, context)) return false;
    out = stated && stated->unit_s >= 1 ? *stated : StatedLoad{.count = per_s};
    return true;
  }
  static std::string schema(Definitions& definitions) {
    return any_of({Rate::schema(definitions),
                   called(pattern_schema("^[0-9][0-9., _']*( ?(k|K|M|million|billion))?( ?(tasks|(process )?instances))?( ?/ ?| per | an? )[a-z]+$"),
                          "a load")});
  }
};

// A peak in any unit that a load may have.
struct PeakRate {
  using Value = StatedLoad;
  static bool read(const Node& node, StatedLoad& out, Context& context) {
    const bool is_of_bytes = node.kind == Node::Kind::scalar && (node.text.find('B') != std::string::npos || node.text.find("bit") != std::string::npos);
    if (!is_of_bytes) return LoadRate::read(node, out, context);
    out.counts_bytes = true;
    return Bandwidth::read(node, out.count, context);
  }
  static std::string schema(Definitions& definitions) { return any_of({LoadRate::schema(definitions), Bandwidth::schema(definitions)}); }
};

// The rate in the busy hours. A load for a day or longer arrives in these hours, and one for more than a day only on working days.
Written<double> busy_rate(const Written<StatedLoad>& stated, const LoadDocument& load) {
  constexpr double day_s = 86'400;
  double per_s = stated->count / stated->unit_s;
  if (stated->counts_tasks && load.tasks.ok) per_s /= std::max(1.0, *load.tasks);
  if (stated->unit_s >= day_s && load.busy_hours.ok) per_s *= 24 / *load.busy_hours;
  if (stated->unit_s > day_s && load.working_days.ok) per_s *= seconds(year) / day_s / *load.working_days;
  return {per_s, stated.place, stated.given, stated.ok};
}

// Gives `rate` the unit that the other keys of the load imply. False if they imply none.
bool name_rate(LoadDocument& load, Context& context) {
  if (load.process_instances.given || load.appends.given)
    context.warning(load.rate.place, "'rate' has no effect if processInstances or appends is given");
  else if (load.payload.given || load.records.given || load.tasks.given || load.appends_each.given)
    load.process_instances = load.rate;
  else if (load.size.given)
    load.appends = load.rate;
  return load.process_instances.given || load.appends.given;
}

// The number of appends follows when the product, and so their size, is known.
bool read_throughput(LoadDocument& load, Context& context) {
  const bool has_rate = load.process_instances.given || load.appends.given || load.rate.given;
  if (has_rate || load.payload.given || load.records.given || load.tasks.given || load.appends_each.given)
    return context.error(load.throughput.place,
                         "'throughput' cannot be combined with a rate. Write only {throughput: 10MiB/s, size: 16KiB}, or use --set load=10MiB/s");
  load.kind = Load::Kind::appends;
  return true;
}

}  // namespace

template <>
struct Table<LoadDocument> {
  static const char* name() { return "loadByRate"; }
  static Fields<LoadDocument> fields() {
    static constexpr Field<LoadDocument> all[]{
        optional_field<LoadRate, &LoadDocument::stated_instances>("processInstances",
                                                                  "The rate at which clients start process instances in the whole cluster."),
        optional_field<Bytes, &LoadDocument::payload>("payload",
                                                      "Only with processInstances: the size of the variables of one instance. Default: 0.5KiB."),
        optional_field<Real<1000, 100'000'000>, &LoadDocument::records>(
            "recordsPerInstance", "Only with processInstances: the number of log records per instance. Default: 36, plus 13 per task."),
        optional_field<Real<1000, 10'000'000>, &LoadDocument::appends_each>(
            "appendsPerInstance",
            "Only with processInstances: the number of Raft log entries per instance. Each "
            "entry holds one or more records. Default: 3, plus 3 per task."),
        optional_field<Real<0, 1'000'000>, &LoadDocument::tasks>("tasksPerInstance",
                                                                 "Only with processInstances: the number of tasks per instance. Default: 1."),
        optional_field<LoadRate, &LoadDocument::stated_appends>("appends",
                                                                "The rate at which clients append entries to the Raft logs of the whole cluster."),
        optional_field<Bandwidth, &LoadDocument::throughput>(
            "throughput", "The rate at which clients write bytes to the whole cluster. Use it instead of 'appends'."),
        optional_field<Bytes, &LoadDocument::size>(
            "size", "Only with appends or throughput: the size of one entry. Default: 1KiB, or 16KiB for Kafka (one producer batch)."),
        optional_field<Real<0, 1'000'000>, &LoadDocument::consumer_groups>(
            "consumerGroups", "Only for Kafka: the number of consumer groups that read each entry. Default: 1."),
        optional_field<LoadRate, &LoadDocument::stated_rate>("rate",
                                                             "The load in the product's own unit. It means processInstances for Camunda, and appends "
                                                             "for other products. --load sets this key if the scenario has no load."),
        optional_field<PeakRate, &LoadDocument::peak>(
            "peak", "The peak rate of instances, tasks, appends or bytes. The cluster must sustain it while all brokers are healthy."),
        optional_field<Real<10, 24'000>, &LoadDocument::busy_hours>("busyHours",
                                                                    "The number of hours per day in which the load arrives. A load per day, "
                                                                    "week, month or year is spread over these hours. Default: 24."),
        optional_field<Real<1000, 366'000>, &LoadDocument::working_days>("workingDays",
                                                                         "The number of days per year on which the load arrives. A load per week, "
                                                                         "month or year is spread over these days. Default: every day."),
        optional_field<LoadRate, &LoadDocument::assumed>(
            "assumed",
            "The load that the import chose as a placeholder, because your files did not specify one. As long as the load equals this "
            "placeholder, no design is rejected as too small. The results instead show the highest load that each design sustains."),
        optional_field<CalibrationText, &LoadDocument::calibrate>(
            "calibrate", "Load test results from a real cluster. They are used to estimate how much CPU time each request needs."),
    };
    return all;
  }
};

bool LoadText::read(const Node& node, LoadDocument& out, Context& context) {
  static const char* const expected = "none, {processInstances: 100/s, payload: 0.5KiB} or {appends: 10/s, size: 1KiB}";
  if (node.kind == Node::Kind::map) {
    if (!Object<LoadDocument>::read(node, out, context)) return false;
    out.process_instances = busy_rate(out.stated_instances, out);
    out.appends = busy_rate(out.stated_appends, out);
    out.rate = busy_rate(out.stated_rate, out);
    if (out.stated_appends->counts_tasks) return context.error(out.appends.place, "a load in tasks can be given only under processInstances");
    if (out.throughput.given) return read_throughput(out, context);
    if (out.rate.given && !name_rate(out, context)) return true;
    if (out.process_instances.given == out.appends.given) return context.error(node.place, std::string("expected ") + expected);
    const bool is_instances = out.process_instances.given;
    if (is_instances && out.size.given) return context.error(out.size.place, "'size' applies only to appends. With processInstances, use 'payload'");
    if (!is_instances && out.payload.given)
      return context.error(out.payload.place, "'payload' applies only to processInstances. With appends, use 'size'");
    if (!is_instances && out.records.given) return context.error(out.records.place, "recordsPerInstance applies only to processInstances");
    if (!is_instances && out.tasks.given) return context.error(out.tasks.place, "tasksPerInstance applies only to processInstances");
    if (!is_instances && out.appends_each.given) return context.error(out.appends_each.place, "appendsPerInstance applies only to processInstances");
    if (out.appends_each.given && out.records.given && *out.appends_each > *out.records)
      return context.error(out.appends_each.place, "there cannot be more appends than records, because each append holds at least one record");
    out.kind = is_instances ? Load::Kind::process_instances : Load::Kind::appends;
    return true;
  }
  if (!check_scalar(node, expected, context)) return false;
  if (node.text != "none") return context.error(node.place, "expected " + std::string(expected) + ", not '" + node.text.substr(0, 60) + "'");
  context.explain(node, node.text);
  return true;
}

std::string LoadText::schema(Definitions& definitions) {
  return any_of({constant_schema(json_text("none")), Object<LoadDocument>::schema(definitions)});
}

}  // namespace nines::scenarios
