#include "scenarios/reader/schema/documents/calibrate_document.hpp"

namespace nines::scenarios {

namespace {

// Longer round trips, fsyncs and answers are probably given in the wrong unit.
using Way = Time<0, 10'000'000'000>;
using Answer = Time<1, 600'000'000'000>;

}  // namespace

template <>
struct Table<CpuRowDocument> {
  static const char* name() { return "measuredCpu"; }
  static Fields<CpuRowDocument> fields() {
    static constexpr Field<CpuRowDocument> all[]{
        required<Rate, &CpuRowDocument::rate>(
            "rate", "The rate of process instances that the whole cluster completed. If the load is given in appends, this is the rate of appends."),
        required<Real<1, 1'024'000>, &CpuRowDocument::cores>("cores", "The number of cores that each broker used at this rate."),
    };
    return all;
  }
};

template <>
struct Table<LoopRowDocument> {
  static const char* name() { return "measuredLoop"; }
  static Fields<LoopRowDocument> fields() {
    static constexpr Field<LoopRowDocument> all[]{
        required<Integer<1, 1'000'000>, &LoopRowDocument::clients>(
            "clients", "The number of clients. Each sends its next append after the response to the previous one."),
        required<Rate, &LoopRowDocument::throughput>("throughput", "The rate at which appends completed, summed over all clients."),
        optional_field<Answer, &LoopRowDocument::latency>(
            "latency", "The mean time until a client gets the response to an append. Default: clients / throughput."),
    };
    return all;
  }
};

template <>
struct Table<LoopDocument> {
  static const char* name() { return "measuredLoops"; }
  static Fields<LoopDocument> fields() {
    static constexpr Field<LoopDocument> all[]{
        required<List<Object<LoopRowDocument>, 2>, &LoopDocument::rows>(
            "rows", "Measurements of one Raft group with different numbers of clients. One row must have one client."),
        optional_field<Integer<1, 15>, &LoopDocument::replicas>("replicas",
                                                                "The number of replicas of the measured group. Default: the cluster's replication."),
        required<Way, &LoopDocument::rtt>("rtt", "The round-trip time between the measured replicas. Use 0 if they run on one machine."),
        required<Way, &LoopDocument::flush>("flush", "The mean fsync time of the measured disks. Use 0 if nothing waits for an fsync."),
        optional_field<Bytes, &LoopDocument::value>("value", "The size of each append in the benchmark. Default: the size given in the load."),
    };
    return all;
  }
};

template <>
struct Table<CalibrationDocument> {
  static const char* name() { return "calibrate"; }
  static Fields<CalibrationDocument> fields() {
    static constexpr Field<CalibrationDocument> all[]{
        optional_field<List<Object<CpuRowDocument>, 2>, &CalibrationDocument::cpu>("cpu",
                                                                                   "A broker's CPU usage in cores, measured at several rates."),
        optional_field<Object<LoopDocument>, &CalibrationDocument::closed_loop>(
            "closedLoop", "The throughput measured with different numbers of clients. Each client waits for a response before it sends again."),
        optional_field<Integer<1, 2000>, &CalibrationDocument::brokers>(
            "brokers", "Only with cpu: the number of brokers of the measured cluster. Default: as in this cluster."),
        optional_field<Integer<1, 15>, &CalibrationDocument::replication>(
            "replication", "Only with cpu: the replication factor of the measured cluster. Default: as in this cluster."),
        optional_field<Flag, &CalibrationDocument::exporting>(
            "exporting", "Only with cpu: whether the measured cluster exported to a secondary storage. Default: as in this cluster."),
        optional_field<Name, &CalibrationDocument::type>("type", "The machine type of the measured cluster. Default: as in this cluster."),
    };
    return all;
  }
};

bool CalibrationText::read(const Node& node, CalibrationDocument& out, Context& context) {
  static const char* const expected =
      "{cpu: [{rate: 150/s, cores: 1.25}, ...]} or {closedLoop: {rows: [{clients: 1, throughput: 500/s}, ...], rtt, flush}}";
  if (node.kind != Node::Kind::map) return context.error(node.place, std::string("expected ") + expected);
  if (!Object<CalibrationDocument>::read(node, out, context)) return false;
  if (out.cpu.given == out.closed_loop.given) return context.error(node.place, std::string("expected ") + expected);
  if (out.cpu.given) return true;
  if (out.brokers.given) return context.error(out.brokers.place, "'brokers' applies only to cpu. With closedLoop, use 'replicas'");
  if (out.replication.given) return context.error(out.replication.place, "'replication' applies only to cpu. With closedLoop, use 'replicas'");
  if (out.exporting.given) return context.error(out.exporting.place, "'exporting' applies only to cpu");
  return true;
}

std::string CalibrationText::schema(Definitions& definitions) { return Object<CalibrationDocument>::schema(definitions); }

}  // namespace nines::scenarios
