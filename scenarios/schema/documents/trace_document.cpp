#include "scenarios/schema/documents/trace_document.hpp"

namespace nines::scenarios {

template <>
struct Words<Trace::Elements> {
  using enum Trace::Elements;
  static constexpr std::pair<const char*, Trace::Elements> words[] = {{"named", named}, {"in-order", in_order}, {"first", first}};
};

template <>
struct Table<IncidentColumns> {
  static const char* name() { return "incidentColumns"; }
  static Fields<IncidentColumns> fields() {
    using C = IncidentColumns;
    static constexpr Field<C> all[]{
        optional_field<Text, &C::start>("start", "The column with the start of a fault. Default: start, or a usual name such as created_at."),
        optional_field<Text, &C::end>("end", "The column with the end of a fault. Default: end, or a usual name such as resolved_at."),
        optional_field<List<Text, 1, Single::allowed>, &C::element>(
            "element",
            "The column or label with the element that failed. Several name it together. Default: element, or a usual name such as host or pod."),
        optional_field<List<Text, 1, Single::allowed>, &C::cause>(
            "cause", "The column with the cause. Of several columns, the first that is not empty counts. Default: cause, if the file has it."),
        optional_field<Text, &C::duration>("duration", "The column with the length of a fault, such as 4h 30m, in place of its end."),
        optional_field<Enum<Dates>, &C::dates>(
            "dates",
            "How to read dates that could mean two days, such as 03/04/2025. day-numbers: as spreadsheets number days. "
            "A unit: times are numbers of this unit. Default: as the log shows."),
        optional_field<Enum<DecimalMark>, &C::decimal>(
            "decimal", "The decimal mark of a column whose numbers, such as 1.250, leave it open. Default: as the log shows."),
        optional_field<Text, &C::time_format>("timeFormat",
                                              "The format of times, as in '%m/%d/%Y %H:%M'. Default: ISO 8601, usual dates, or seconds."),
        optional_field<Text, &C::open_until>("openUntil", "Until when faults without an end count. Default: each fault in a table needs an end."),
        optional_field<Text, &C::duration_unit>("durationUnit",
                                                "The unit of lengths that are bare numbers, such as min. Default: the unit in the column's name."),
        optional_field<Enum<MissingSamples>, &C::gaps>("gaps", "What missing samples of a Prometheus query count as. Default: unknown."),
    };
    return all;
  }
};

namespace {

// The values that columns must have: {column: value} or {column: [value, value]}. Column names may contain any characters, and values may be numbers.
struct Conditions {
  using Value = std::vector<std::pair<std::string, std::string>>;
  static bool read(const Node& node, Value& out, Context& context) {
    if (!check_map(node, {}, context)) return false;
    bool good = true;
    const Context::OneValue whole(context, node, true);
    for (const auto& entry : node.entries) {
      const bool is_list = entry.value.kind == Node::Kind::list && !entry.value.items.empty();
      for (const Node& value : is_list ? entry.value.items : std::vector{entry.value}) {
        good = check_scalar(value, "what the column must hold", context) && good;
        out.emplace_back(entry.key, value.text);
      }
    }
    return good;
  }
  static std::string schema(Definitions&) {
    return map_schema(single_or_list_schema(called(types_schema({"string", "number", "boolean"}), "a value"), 1));
  }
};

}  // namespace

template <>
struct Table<TraceDocument> {
  static const char* name() { return "trace"; }
  static Fields<TraceDocument> fields() {
    using D = TraceDocument;
    static constexpr Field<D> all[]{
        required<Text, &D::file>(
            "file", "A table in CSV, a list of incidents in JSON, or a range query of Prometheus. Its path is relative to the scenario's."),
        field<Enum<failure::Scope>, &D::scope>("scope", "node", "most logs of outages are about machines",
                                               "What the elements of the trace are. A log that names none is about the cluster."),
        field<Enum<failure::Effect>, &D::effect>("effect", "stop", "the most common effect", "What each fault does to its element."),
        field<Enum<Trace::Elements>, &D::elements>(
            "elements", "named", "names are unambiguous",
            "named: the trace uses the names of the scenario. in-order: the first element in the trace is the first node of the scenario, and so on. "
            "first: the same, but elements beyond the number of nodes are ignored."),
        field<Flag, &D::rotate>("rotate", "false", "keeps the recorded order",
                                "'true': each replication begins at a random time of the trace and continues with its start after its end."),
        optional_field<Object<IncidentColumns>, &D::columns>("columns", "The columns of the file."),
        optional_field<Conditions, &D::where>(
            "where", "Values that a record must have to be replayed, by column. A list allows several. Default: all records are replayed."),
        optional_field<PositiveTime, &D::window>(
            "window", "How long the log covers, including the time without faults. Default: from its first to its last record or sample."),
    };
    return all;
  }
};

bool TraceText::read(const Node& node, TraceDocument& out, Context& context) {
  if (node.kind == Node::Kind::map) return Object<TraceDocument>::read(node, out, context);
  if (node.kind == Node::Kind::list) return context.error(node.place, "expected a file's name, or a map '{file: ..., columns: ...}'");
  Node map;  // The short form `trace: FILE` stands for {file: FILE}.
  map.kind = Node::Kind::map;
  map.place = node.place;
  map.entries.push_back({"file", node.place, node});
  return Object<TraceDocument>::read(map, out, context);
}

std::string TraceText::schema(Definitions& definitions) { return any_of({Text::schema(definitions), Object<TraceDocument>::schema(definitions)}); }

}  // namespace nines::scenarios
