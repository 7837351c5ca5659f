#include "scenarios/reader/catalog/detail/footprint_document.hpp"

#include <algorithm>
#include <array>

namespace nines::scenarios {
namespace {

template <template <class> class Wrap>
constexpr auto footprint_fields() {
  using D = FootprintDocument;
  return std::array{
      optional_field<Wrap<Bytes>, &D::free_for_commands>(
          "freeForCommands", "The free disk space that a broker needs to accept client requests. With less free space, it rejects them."),
      optional_field<Wrap<Bytes>, &D::free_for_replication>("freeForReplication",
                                                            "The free disk space that a follower needs to accept log entries from the leader."),
      optional_field<Wrap<AnyTime>, &D::retention>(
          "retention", "How long the disks keep the log, regardless of snapshots. With 0, the log is kept until the next snapshot."),
      optional_field<Wrap<Bytes>, &D::quota>("quota",
                                             "The maximum state size of one partition. Above it, the product rejects writes. 0 means no limit."),
      optional_field<Wrap<Bytes>, &D::memory_per_replica>("memoryPerReplica", "The memory that a broker reserves for each replica that it holds."),
      optional_field<Wrap<Bytes>, &D::largest_write>("maxWrite", "The largest load.size or load.payload that the product accepts. 0 means no limit."),
  };
}

Fields<FootprintDocument> sourced_footprint_fields() {
  static constexpr auto all = footprint_fields<Sourced>();
  return all;
}

}  // namespace

Fields<FootprintDocument> Table<FootprintDocument>::fields() {
  static constexpr auto all = footprint_fields<Bare>();
  return all;
}

bool SourcedFootprint::read(const Node& node, FootprintDocument& out, Context& context) {
  return read_fields(node, sourced_footprint_fields(), out, context);
}

std::string SourcedFootprint::schema(Definitions& definitions) { return schema_of(sourced_footprint_fields(), definitions); }

void apply(const FootprintDocument& document, Footprint& footprint) {
  lay(document.free_for_commands, footprint.free_for_commands);
  lay(document.free_for_replication, footprint.free_for_replication);
  lay(document.retention, footprint.retention);
  lay(document.quota, footprint.quota);
  lay(document.memory_per_replica, footprint.memory_per_replica);
  lay(document.largest_write, footprint.largest_write);
  // Without replication nothing is committed, so that limit stops commands too.
  footprint.free_for_commands = std::max(footprint.free_for_commands, footprint.free_for_replication);
}

}  // namespace nines::scenarios
