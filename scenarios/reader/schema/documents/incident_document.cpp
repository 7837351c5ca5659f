#include "scenarios/reader/schema/documents/incident_document.hpp"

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
          "The fault to inject. Name a failure mode, or one of the effects stop, planned-stop, pause, cut, cut-out, "
          "cut-one-way, cut-clients, export-stop, slow-disk or slow-cpu. Incidents also support full-disk."),
      optional_field<Enum<world::MemberStep::What>, &ScriptDocument::step>(
          "do",
          "A membership change that operators make. Use it instead of 'fault'. 'on' names the broker. "
          "For 'scale', 'on' instead names the cluster, if the scenario has several."),
      optional_field<Integer<1, 2000>, &ScriptDocument::brokers>("brokers", "Only for 'do: scale': the number of brokers afterwards."),
      optional_field<Flag, &ScriptDocument::moves_partitions>(
          "movePartitions", "Only for 'do: scale': if false, the removed brokers are simply stopped, as when a StatefulSet shrinks. Default: true."),
      optional_field<List<Sited<PlaceName>, 1, Single::allowed>, &ScriptDocument::on>(
          "on",
          "What the fault hits. This can be a broker such as 'broker-0' ('orders/0' if there are several clusters), a node such as 'pool-0', "
          "a zone or a region. Give two places for the link between them, or 'backbone' for all links between regions. An incident can also "
          "stop a component ('gateway'), one of its processes ('gateway/0'), or its processes in one region ('secondaryStorage/eu-west-2'). "
          "It can also cut a link such as [gateway/0, broker-1]. In an incident, 'leader' is the current leader of the first partition, and "
          "'follower' is one of its followers. If the failure mode hits a node, zone or region, 'leader' means the node, zone or region in "
          "which the leader runs. 'leader/node', 'leader/zone' and 'leader/region' work with any fault. A one-way link failure such as "
          "[leader, follower] drops the messages from the first to the second."),
      optional_field<PositiveTime, &ScriptDocument::lasts>("for", "How long the fault lasts. Default: the fault is permanent."),
      optional_field<PositiveTime, &ScriptDocument::extra_delay>(
          "extraDelay", "Overrides the failure mode's 'extraDelay'. For the effect slow-disk, the default is 100ms (assumption)."),
      optional_field<Fraction, &ScriptDocument::loss>(
          "loss", "Overrides the failure mode's 'loss'. For the effect slow-cpu, the default is 90% (assumption)."),
  };
  return all;
}

bool ScriptText::read(const Node& node, ScriptDocument& out, Context& context) {
  const bool is_good = Object<ScriptDocument>::read(node, out, context);
  if (node.kind != Node::Kind::map) return is_good;
  const bool is_step = node.find("do") != nullptr;
  if (!is_step && node.find("fault") == nullptr) return context.error(node.place, "'fault' is missing. For a membership change, write 'do' instead");
  for (const char* key : {"fault", "for", "extraDelay", "loss"})
    if (const Node* other = node.find(key); is_step && other != nullptr)
      return context.error(other->place,
                           std::string("'") + key + "' describes a fault, but 'do' describes a membership change. Write two separate entries");
  const bool scales = out.step.ok && *out.step == world::MemberStep::What::scale;
  if (is_step && !out.step.ok) return false;
  if (const char* needed = scales ? "brokers" : "on"; node.find(needed) == nullptr)
    return context.error(node.place, std::string("'") + needed + "' is missing");
  for (const char* key : {"brokers", "movePartitions"})
    if (const Node* other = node.find(key); !scales && other != nullptr)
      return context.error(other->place, std::string("'") + key + "' applies only to 'do: scale'");
  return is_good;
}

template <>
struct Table<RateStepDocument> {
  static const char* name() { return "rateStep"; }
  static Fields<RateStepDocument> fields() {
    static constexpr Field<RateStepDocument> all[]{
        required<AnyTime, &RateStepDocument::from>("from", "When this rate begins, counted from the start of the incident."),
        required<Rate, &RateStepDocument::rate>("rate", "The rate of requests to the whole cluster until the next step begins."),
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
        optional_field<Rate, &D::rate>("rate", "A constant request rate. Clients keep sending at this rate even if their requests fail."),
        optional_field<List<Object<RateStepDocument>, 1>, &D::steps>("steps", "A request rate that changes in steps during the incident."),
        optional_field<Text, &D::trace>(
            "trace",
            "A CSV file of recorded requests. Its column 'at' contains the time of each request, in seconds from the start of the incident."),
        optional_field<Integer<1, 1'000'000>, &D::closed>(
            "closed",
            "The number of clients in a closed-loop load. Each client sends its next request only after its previous request has finished."),
        optional_field<AnyTime, &D::think>("think", "Only with closed: the mean time that a client pauses between two requests. Default: 0s."),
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
        field<Integer<1, 10'000>, &D::attempts>("attempts", "5", source, "The maximum number of attempts per request, including the first one."),
        field<Time<0, hour_ns>, &D::backoff>("backoff", "100ms", source, "The pause before the first retry. With 0s, clients retry at once."),
        field<Real<1000, 100'000>, &D::multiplier>("multiplier", "3", source, "The factor by which the pause grows after each retry."),
        field<Time<1, hour_ns>, &D::max_backoff>("maxBackoff", "5s", source, "The longest pause, before jitter."),
        field<Fraction, &D::jitter>("jitter", "20%", "gRFC A6, client retries",
                                    "Each pause is randomly shortened or lengthened by up to this percentage."),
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
            "timeout", "How long a client waits for the response to one attempt. Default: the client timeout of the profile."),
        optional_field<Enum<workload::Routing>, &D::routing>(
            "routing",
            "How requests are routed to partitions. With 'free', the gateway tries the next partition if one has no leader or is too busy. With "
            "'even', the key of a request determines its partition. Default: 'free' for process instances, 'even' for appends."),
        optional_field<Enum<workload::Load::Kind>, &D::spacing>(
            "spacing", "Whether requests arrive at random ('poisson') or at equal intervals ('spaced'). Default: poisson."),
        optional_field<OrOff<Object<RetriesDocument>>, &D::retries>("retries",
                                                                    "How clients retry a request after a rejection or an error. Write '{}' to use "
                                                                    "the retry policy of Camunda's Java client. Default: off."),
    };
    return all;
  }
};

Fields<IncidentDocument> Table<IncidentDocument>::fields() {
  using D = IncidentDocument;
  static constexpr Field<D> all[]{
      optional_field<Name, &D::cluster>("cluster", "The cluster whose client requests are simulated. Default: the first cluster."),
      optional_field<Time<1'000'000'000, 604'800'000'000'000>, &D::length>(
          "length", "The simulated time, at most a week. Default: a third longer than the script, but at least 10min."),
      optional_field<Object<IncidentLoadDocument>, &D::load>(
          "load", "The load that clients send. Give one of 'rate', 'steps', 'trace' and 'closed'. Default: the load of the cluster."),
      optional_field<Object<IncidentClientsDocument>, &D::clients>("clients", "How clients send requests, and how they react to failures."),
      required<List<ScriptText, 1>, &D::script>("script", "The faults and membership changes that make up the incident."),
  };
  return all;
}

namespace {

bool check_load(const IncidentLoadDocument& load, const Place& place, Context& context) {
  const int kinds = int{load.rate.given} + int{load.steps.given} + int{load.trace.given} + int{load.closed.given};
  if (kinds != 1)
    return context.error(place,
                         "expected one of {rate: 100/s}, {steps: [{from: 0s, rate: 100/s}, ...]}, {trace: arrivals.csv} or {closed: 200, think: 0s}");
  if (load.think.given && !load.closed.given) return context.error(load.think.place, "'think' applies only together with 'closed'");
  bool good = true;
  for (std::size_t i = 1; i < load.steps->size(); ++i) {
    const RateStepDocument& step = load.steps.value[i];
    if (step.from.ok && load.steps.value[i - 1].from.ok && *step.from <= *load.steps.value[i - 1].from)
      good = context.error(step.from.place, "this step must begin later than the previous one");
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
