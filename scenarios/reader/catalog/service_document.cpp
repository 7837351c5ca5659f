#include "scenarios/reader/catalog/service_document.hpp"

#include "scenarios/reader/catalog/catalog_kinds.hpp"

#include <array>

namespace nines::scenarios {

template <>
struct Words<workload::Service::Variability> {
  using enum workload::Service::Variability;
  static constexpr std::pair<const char*, workload::Service::Variability> words[] = {{"fixed", fixed}, {"exponential", exponential}};
};

namespace {

using Cost = Time<0, 60'000'000'000>;

template <template <class> class Wrap>
constexpr auto service_fields(const char* fallback) {
  using D = ServiceDocument;
  return std::array{
      field<Wrap<Cost>, &D::processing>("processing", fallback, "", "The CPU time that a partition's processing thread needs for one entry."),
      field<Wrap<Cost>, &D::leader>("leader", fallback, "", "The CPU time that the leader needs for one entry, outside the processing thread."),
      field<Wrap<Cost>, &D::leader_batch>("leaderBatch", fallback, "",
                                          "The CPU time that the leader needs for each batch that it writes, regardless of the batch size."),
      field<Wrap<Cost>, &D::linger>("linger", "", "", "How long the leader collects entries before it writes a batch, counted from the first entry."),
      field<Wrap<Cost>, &D::follower>("follower", fallback, "", "The CPU time that each follower needs for one entry."),
      field<Wrap<Cost>, &D::follower_batch>("followerBatch", fallback, "", "The CPU time that a follower needs for each batch that it receives."),
      field<Wrap<Real<0, 250>>, &D::per_follower>(
          "perFollower", "", "",
          "The fraction by which each additional follower increases the leader's CPU time, compared with a group of three replicas. With "
          "fewer replicas, the CPU time falls accordingly. If you set 'processing' or 'leader' but not this key, it is 0."),
      field<Wrap<Cost>, &D::gateway>("gateway", fallback, "", "The CPU time per entry on the broker or gateway that receives the client's request."),
      field<Wrap<Cost>, &D::exporter>("exporter", fallback, "",
                                      "The CPU time that the leader needs to export one entry. It is ignored if nothing is exported."),
      field<Wrap<Real<0, 1'000'000>>, &D::exported>("exported", fallback, "",
                                                    "The number of records per entry that are exported. With 0, nothing is exported. "
                                                    "With processInstances, the default is derived from the load."),
      field<Wrap<Cost>, &D::storage>("storage", "", "",
                                     "The CPU time that Elasticsearch or OpenSearch needs to index one exported record, including "
                                     "one replica of that record. With 0, the storage is never a bottleneck."),
      field<Wrap<Cost>, &D::optimize>("optimize", "", "", "The CPU time that Optimize adds in the secondary storage for one exported record."),
      field<Wrap<Real<0, 100'000>>, &D::idle_cores>("idleCores", fallback, "", "The CPU usage of an idle broker, in cores of speed 1."),
      field<Wrap<Real<10, 1000>>, &D::cpu_share>(
          "cpuShare", fallback, "",
          "The fraction of each core's time that the brokers can use. The capacity calculation leaves the rest as headroom."),
      field<Wrap<Real<10, 1000>>, &D::least_carried>(
          "leastCarried", "", "",
          "The factor that gives the lower end of the reported throughput range. It is the lowest ratio of measured to "
          "predicted throughput in load tests of real clusters. It is ignored if you set load.calibrate."),
      field<Wrap<Real<1000, 10'000>>, &D::most_carried>(
          "mostCarried", "", "",
          "The factor that gives the upper end of the reported throughput range. It is the highest ratio of measured to "
          "predicted throughput in load tests of real clusters. It is ignored if you set load.calibrate."),
      field<Wrap<Enum<workload::Service::Variability>>, &D::variability>("variability", fallback, "",
                                                                         "Whether the processing time is constant or exponentially distributed."),
  };
}

Fields<ServiceDocument> sourced_service_fields() {
  static constexpr auto all = service_fields<Sourced>(nullptr);
  return all;
}

}  // namespace

Fields<ServiceDocument> Table<ServiceDocument>::fields() {
  static constexpr auto all = service_fields<Bare>("");
  return all;
}

bool SourcedService::read(const Node& node, ServiceDocument& out, Context& context) {
  return read_fields(node, sourced_service_fields(), out, context);
}

std::string SourcedService::schema(Definitions& definitions) { return schema_of(sourced_service_fields(), definitions); }

AnyFields keys_of_service_section() { return any(sourced_service_fields()); }

void apply(const ServiceDocument& document, AppendCosts& costs) {
  const auto lay_seconds = [](const Cited<Duration>& cited, double& target) {
    if (cited.given) target = seconds(*cited);
  };
  lay_seconds(document.processing, costs.service.processing_s);
  lay_seconds(document.leader, costs.service.leader_s);
  lay_seconds(document.leader_batch, costs.service.leader_batch_s);
  lay_seconds(document.linger, costs.service.linger_s);
  lay_seconds(document.follower, costs.service.follower_s);
  lay_seconds(document.follower_batch, costs.service.follower_batch_s);
  lay_seconds(document.gateway, costs.service.gateway_s);
  lay_seconds(document.exporter, costs.service.exporter_s);
  lay_seconds(document.storage, costs.storage_s);
  lay_seconds(document.optimize, costs.optimize_s);
  if (document.processing.given || document.leader.given) costs.per_follower = 0;  // Such costs are for the cluster as it is written.
  lay(document.per_follower, costs.per_follower);
  lay(document.exported, costs.service.exported);
  lay(document.idle_cores, costs.service.idle_cores);
  lay(document.cpu_share, costs.cpu_share);
  lay(document.least_carried, costs.least_carried);
  lay(document.most_carried, costs.most_carried);
  lay(document.variability, costs.service.variability);
}

}  // namespace nines::scenarios
