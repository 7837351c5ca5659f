#include "scenarios/schema/documents/incident_document.hpp"

namespace nines::scenarios {

template <>
struct Words<workload::Load::Kind> {
  using enum workload::Load::Kind;
  static constexpr std::pair<const char*, workload::Load::Kind> words[] = {{"poisson", poisson}, {"spaced", spaced}};
};

Fields<ScriptDocument> Table<ScriptDocument>::fields() {
  static constexpr Field<ScriptDocument> all[]{
      required<AnyTime, &ScriptDocument::at>("at", "When the fault begins, counted from the start of the run."),
      optional_field<Name, &ScriptDocument::fault>(
          "fault",
          "A failure mode, or an effect: stop, planned-stop, pause, cut, cut-out, cut-one-way, cut-clients, export-stop, "
          "slow-disk, slow-cpu. Incidents also have full-disk."),
      optional_field<Enum<world::MemberStep::What>, &ScriptDocument::step>(
          "do", "In place of 'fault': how people change the members. 'on' names the broker, or for 'scale' one of several clusters."),
      optional_field<Integer<1, 2000>, &ScriptDocument::brokers>("brokers", "Only for 'do: scale': the number of brokers afterwards."),
      optional_field<Flag, &ScriptDocument::moves_partitions>(
          "movePartitions", "Only for 'do: scale': if false, the brokers that go are just stopped, as when a StatefulSet shrinks. Default: true."),
      optional_field<List<Sited<PlaceName>, 1, Single::allowed>, &ScriptDocument::on>(
          "on",
          "What the fault hits: a broker 'broker-0' ('orders/0' if there are several clusters), a node 'pool-0', a zone, a region, or two of them "
          "for the link between them; 'backbone' for all links between regions. Incidents can also stop a component 'gateway', one of its "
          "processes 'gateway/0', or those in a region 'secondaryStorage/eu-west-2'. They can cut the link [gateway/0, broker-1]. In an incident, "
          "'leader' is the broker that leads "
          "the first partition at that time, or its node, zone or region if the failure mode hits one. 'follower' is one of its followers. "
          "'leader/node', 'leader/zone' and 'leader/region' name its place for any fault. "
          "A one-way cut such as [leader, follower] drops what the first sends to the second."),
      optional_field<PositiveTime, &ScriptDocument::lasts>("for", "How long the fault lasts. Default: for good."),
      optional_field<PositiveTime, &ScriptDocument::extra_delay>(
          "extraDelay", "As in a failure mode, whose value it replaces. Default for the effect slow-disk: 100ms (assumption)."),
      optional_field<Fraction, &ScriptDocument::loss>(
          "loss", "As in a failure mode, whose value it replaces. Default for the effect slow-cpu: 90% (assumption)."),
  };
  return all;
}

bool ScriptText::read(const Node& node, ScriptDocument& out, Context& context) {
  const bool is_good = Object<ScriptDocument>::read(node, out, context);
  if (node.kind != Node::Kind::map) return is_good;
  const bool is_step = node.find("do") != nullptr;
  if (!is_step && node.find("fault") == nullptr) return context.error(node.place, "'fault' is missing; or write 'do' for a change of members");
  for (const char* key : {"fault", "for", "extraDelay", "loss"})
    if (const Node* other = node.find(key); is_step && other != nullptr)
      return context.error(other->place, std::string("'") + key + "' belongs to a fault, and 'do' to a change of members; write two entries");
  const bool scales = out.step.ok && *out.step == world::MemberStep::What::scale;
  if (is_step && !out.step.ok) return false;
  if (const char* needed = scales ? "brokers" : "on"; node.find(needed) == nullptr)
    return context.error(node.place, std::string("'") + needed + "' is missing");
  for (const char* key : {"brokers", "movePartitions"})
    if (const Node* other = node.find(key); !scales && other != nullptr)
      return context.error(other->place, std::string("'") + key + "' belongs to 'do: scale'");
  return is_good;
}

template <>
struct Table<RateStepDocument> {
  static const char* name() { return "rateStep"; }
  static Fields<RateStepDocument> fields() {
    static constexpr Field<RateStepDocument> all[]{
        required<AnyTime, &RateStepDocument::from>("from", "When this rate begins, counted from the start of the incident."),
        required<Rate, &RateStepDocument::rate>("rate", "The commands of the whole cluster until the next step."),
    };
    return all;
  }
};

template <>
struct Table<IncidentLoadDocument> {
  static const char* name() { return "incidentLoad"; }
  static Fields<IncidentLoadDocument> fields() {
    using D = IncidentLoadDocument;
    static constexpr Field<D> all[]{
        optional_field<Rate, &D::rate>("rate", "A constant rate of commands, whether or not they succeed."),
        optional_field<List<Object<RateStepDocument>, 1>, &D::steps>("steps", "Rates that change in the course of the incident."),
        optional_field<Text, &D::trace>(
            "trace", "A CSV file of recorded commands. Its column 'at' holds their times in seconds from the start of the incident."),
        optional_field<Integer<1, 1'000'000>, &D::closed>("closed", "A number of clients. Each sends its next command after the last one has ended."),
        optional_field<AnyTime, &D::think>("think", "Only with closed: the mean pause of a client between two commands. Default: 0s."),
    };
    return all;
  }
};

template <>
struct Table<RetriesDocument> {
  static const char* name() { return "retries"; }
  static Fields<RetriesDocument> fields() {
    using D = RetriesDocument;
    constexpr const char* source = "Camunda's Java client, gateway-service-config.json";
    constexpr std::int64_t hour_ns = 3'600'000'000'000;
    static constexpr Field<D> all[]{
        field<Integer<1, 10'000>, &D::attempts>("attempts", "5", source, "How often a client sends a command at most, including the first time."),
        field<Time<0, hour_ns>, &D::backoff>("backoff", "100ms", source, "The pause before the first retry. With 0s, clients retry at once."),
        field<Real<1000, 100'000>, &D::multiplier>("multiplier", "3", source, "The factor by which each further pause is longer."),
        field<Time<1, hour_ns>, &D::max_backoff>("maxBackoff", "5s", source, "The longest pause, before jitter."),
        field<Fraction, &D::jitter>("jitter", "20%", "gRFC A6, client retries", "Each pause is shorter or longer at random by up to this share."),
        field<Flag, &D::after_timeout>("afterTimeout", "false", source,
                                       "Whether clients also retry after a timeout. The earlier attempt may still take effect."),
    };
    return all;
  }
};

template <>
struct Table<IncidentClientsDocument> {
  static const char* name() { return "incidentClients"; }
  static Fields<IncidentClientsDocument> fields() {
    using D = IncidentClientsDocument;
    static constexpr Field<D> all[]{
        optional_field<PositiveTime, &D::timeout>(
            "timeout", "How long a client waits for the answer to one attempt. Default: the client timeout of the profile."),
        optional_field<Enum<workload::Routing>, &D::routing>(
            "routing",
            "free: if a partition has no leader or is too busy, the gateway tries the next one. even: the key of a command determines its partition. "
            "Default: free for process instances, even for appends."),
        optional_field<Enum<workload::Load::Kind>, &D::spacing>(
            "spacing", "poisson: commands arrive at random. spaced: commands arrive at equal intervals. Default: poisson."),
        optional_field<OrOff<Object<RetriesDocument>>, &D::retries>(
            "retries", "How clients repeat a command after a rejection or an error; '{}' retries as Camunda's Java client can. Default: off."),
    };
    return all;
  }
};

Fields<IncidentDocument> Table<IncidentDocument>::fields() {
  using D = IncidentDocument;
  static constexpr Field<D> all[]{
      optional_field<Name, &D::cluster>("cluster", "The cluster whose commands are simulated. Default: the first one."),
      optional_field<Time<1'000'000'000, 604'800'000'000'000>, &D::length>(
          "length", "The simulated time, at most a week. Default: 10min, or a third longer than the script if that is more."),
      optional_field<Object<IncidentLoadDocument>, &D::load>(
          "load", "The commands of clients. Give one of rate, steps, trace and closed. Default: the load of the cluster."),
      optional_field<Object<IncidentClientsDocument>, &D::clients>("clients", "The behaviour of clients."),
      required<List<ScriptText, 1>, &D::script>("script", "What happens. A list of faults."),
  };
  return all;
}

namespace {

bool check_load(const IncidentLoadDocument& load, const Place& place, Context& context) {
  const int kinds = int{load.rate.given} + int{load.steps.given} + int{load.trace.given} + int{load.closed.given};
  if (kinds != 1)
    return context.error(place,
                         "expected one of {rate: 100/s}, {steps: [{from: 0s, rate: 100/s}, ...]}, {trace: arrivals.csv} or {closed: 200, think: 0s}");
  if (load.think.given && !load.closed.given) return context.error(load.think.place, "think belongs to closed");
  bool good = true;
  for (std::size_t i = 1; i < load.steps->size(); ++i) {
    const RateStepDocument& step = load.steps.value[i];
    if (step.from.ok && load.steps.value[i - 1].from.ok && *step.from <= *load.steps.value[i - 1].from)
      good = context.error(step.from.place, "steps go forwards in time: this one is not after the one before");
  }
  return good;
}

}  // namespace

bool IncidentText::read(const Node& node, IncidentDocument& out, Context& context) {
  if (node.kind == Node::Kind::list) return List<ScriptText, 1>::read(node, out.script, context);
  if (node.kind != Node::Kind::map)
    return context.error(node.place, "expected a list of faults, '[{at, fault, on, for}]', or a map '{length, load, clients, script: [...]}'");
  if (!Object<IncidentDocument>::read(node, out, context)) return false;
  return !out.load || check_load(*out.load, node.find("load")->place, context);
}

std::string IncidentText::schema(Definitions& definitions) {
  return any_of({List<ScriptText, 1>::schema(definitions), Object<IncidentDocument>::schema(definitions)});
}

}  // namespace nines::scenarios
