#include "scenarios/reader/catalog/mode_document.hpp"

#include <cmath>

namespace nines::scenarios {

namespace {

struct RateDocument {
  Written<double> low, base, high;
};
struct ProbabilityDocument {
  Written<double> low, base, high;
};
struct DurationRangeDocument {
  Written<double> low, high;
};
struct ShapeDocument {
  Written<double> shape;
};
struct ArrivalDocument {
  std::optional<ShapeDocument> weibull, gamma;
};

}  // namespace

template <>
struct Table<RateDocument> {
  static const char* name() { return "rateRange"; }
  static Fields<RateDocument> fields() {
    static constexpr Field<RateDocument> all[]{
        required<Rate, &RateDocument::low>("low", "The lowest plausible rate."),
        required<Rate, &RateDocument::base>("base", "The rate that is simulated."),
        required<Rate, &RateDocument::high>("high", "The highest plausible rate."),
    };
    return all;
  }
};

template <>
struct Table<ProbabilityDocument> {
  static const char* name() { return "probabilityRange"; }
  static Fields<ProbabilityDocument> fields() {
    static constexpr Field<ProbabilityDocument> all[]{
        required<Fraction, &ProbabilityDocument::low>("low", "The lowest plausible probability."),
        required<Fraction, &ProbabilityDocument::base>("base", "The probability that is simulated."),
        required<Fraction, &ProbabilityDocument::high>("high", "The highest plausible probability."),
    };
    return all;
  }
};

template <>
struct Table<DurationRangeDocument> {
  static const char* name() { return "durationRange"; }
  static Fields<DurationRangeDocument> fields() {
    static constexpr Field<DurationRangeDocument> all[]{
        required<Real<1, 1'000>, &DurationRangeDocument::low>("low", "The shortest plausible mean, as a multiple of the mean duration."),
        required<Real<1'000, 1'000'000>, &DurationRangeDocument::high>("high", "The longest plausible mean, as a multiple of the mean duration."),
    };
    return all;
  }
};

template <>
struct Table<ShapeDocument> {
  static const char* name() { return "arrivalShape"; }
  static Fields<ShapeDocument> fields() {
    static constexpr Field<ShapeDocument> all[]{
        required<Real<50, 20'000>, &ShapeDocument::shape>(
            "shape", "The shape parameter. Below 1, faults come in bursts. At 1, they are independent. Above 1, they are more evenly spaced."),
    };
    return all;
  }
};

template <>
struct Table<ArrivalDocument> {
  static const char* name() { return "arrivalLaw"; }
  static Fields<ArrivalDocument> fields() {
    static constexpr Field<ArrivalDocument> all[]{
        optional_field<Object<ShapeDocument>, &ArrivalDocument::weibull>(
            "weibull", "The times between faults follow a Weibull distribution. Its mean is derived from the rate."),
        optional_field<Object<ShapeDocument>, &ArrivalDocument::gamma>(
            "gamma", "The times between faults follow a gamma distribution. Its mean is derived from the rate."),
    };
    return all;
  }
};

namespace {

// Reads one value, or {low, base, high}.
template <class One, class Three>
struct Ranged {
  using Value = RateRange;
  static bool read(const Node& node, RateRange& out, Context& context) {
    if (node.kind != Node::Kind::map) {
      double value = 0;
      if (!One::read(node, value, context)) return false;
      out = {value, value, value};
      return true;
    }
    const Context::OneValue whole(context, node, true);
    Three document;
    if (!Object<Three>::read(node, document, context)) return false;
    if (*document.low > *document.base) return context.error(document.low.place, "low is above base");
    if (*document.high < *document.base) return context.error(document.high.place, "high is below base");
    out = {*document.base, *document.low, *document.high};
    return true;
  }
  static std::string schema(Definitions& definitions) { return any_of({One::schema(definitions), Object<Three>::schema(definitions)}); }
};
using RateText = Ranged<Rate, RateDocument>;
using ProbabilityText = Ranged<Fraction, ProbabilityDocument>;

struct DurationRangeText {
  using Value = failure::Range;
  static bool read(const Node& node, failure::Range& out, Context& context) {
    if (node.kind != Node::Kind::map) return context.error(node.place, "expected multiples of the mean, such as '{low: 0.5, high: 2}'");
    const Context::OneValue whole(context, node, true);
    DurationRangeDocument document;
    if (!Object<DurationRangeDocument>::read(node, document, context)) return false;
    out = {*document.low, *document.high};
    return true;
  }
  static std::string schema(Definitions& definitions) { return Object<DurationRangeDocument>::schema(definitions); }
};

struct ArrivalText {
  using Value = Arrival;
  static bool read(const Node& node, Arrival& out, Context& context) {
    if (node.kind == Node::Kind::map) {
      const Context::OneValue whole(context, node, true);
      ArrivalDocument document;
      if (!Object<ArrivalDocument>::read(node, document, context)) return false;
      if (document.weibull.has_value() == document.gamma.has_value())
        return context.error(node.place, "expected one distribution with its shape, either weibull or gamma");
      out = document.weibull ? Arrival{Law::Kind::weibull, *document.weibull->shape} : Arrival{Law::Kind::gamma, *document.gamma->shape};
      return true;
    }
    if (!check_scalar(node, "exponential, regular or {weibull: {shape: 0.7}}", context)) return false;
    if (node.text != "exponential" && node.text != "regular")
      return context.error(node.place, "'" + node.text.substr(0, 60) +
                                           "' is not a known arrival distribution. Expected exponential, regular or {weibull: {shape: 0.7}}");
    out = {node.text == "regular" ? Law::Kind::fixed : Law::Kind::exponential, 1};
    context.explain(node, node.text);
    return true;
  }
  static std::string schema(Definitions& definitions) {
    return any_of({enum_schema({"exponential", "regular"}), Object<ArrivalDocument>::schema(definitions)});
  }
};

Law with_mean(Duration mean, const Arrival& arrival) {
  switch (arrival.kind) {
    case Law::Kind::fixed: return Law::fixed(mean);
    case Law::Kind::weibull: return Law::weibull_with_mean(mean, arrival.shape);
    case Law::Kind::gamma: return Law::gamma(mean, arrival.shape);
    default: return Law::exponential(mean);
  }
}

// The mean may be too long for a Duration. The law is therefore made for a shorter mean and stretched: it stores seconds as floating-point numbers.
Law up_time(const RateRange& rate, const Arrival& arrival) {
  const double mean_s = 1 / rate.base, beyond = std::max(1.0, mean_s / (100 * seconds_a_year));
  return with_mean(from_seconds(mean_s / beyond), arrival).stretched(beyond);
}

Arrival arrival_of(const Law& law) {
  switch (law.kind) {
    case Law::Kind::fixed:
    case Law::Kind::weibull:
    case Law::Kind::gamma: return {law.kind, law.b};
    default: return {};
  }
}

void apply(const EscalationDocument& document, const Place& place, failure::Mode& mode, Context& context) {
  if (document.off.ok) return mode.escalation.reset();
  // Released catalogues had this escalation for outages of a zone, so scenarios may give only a part of it.
  if (!mode.escalation && mode.scope == failure::Scope::zone && mode.name == "zone-outage")
    mode.escalation = {.to = failure::Scope::region, .probability = 0.05, .range = {0.01, 0.2}};
  if (!mode.escalation) {
    if (!document.to.given || !document.probability.given) {
      context.error(place, "'escalates' needs a scope and a probability, such as '{to: region, probability: 5%}'");
      return;
    }
    mode.escalation.emplace();
  }
  if (document.to.given) mode.escalation->to = *document.to;
  if (!document.probability.given) return;
  mode.escalation->probability = document.probability->base;
  mode.escalation->range = {document.probability->low, document.probability->high};
}

}  // namespace

template <>
struct Table<EscalationDocument> {
  static const char* name() { return "escalation"; }
  static Fields<EscalationDocument> fields() {
    static constexpr Field<EscalationDocument> all[]{
        optional_field<Enum<failure::Scope>, &EscalationDocument::to>(
            "to", "The scope of an escalated fault. It must contain the failure mode's own scope, as a region contains a zone."),
        optional_field<ProbabilityText, &EscalationDocument::probability>(
            "probability",
            "The probability that a fault escalates. For zone-outage, it defaults to the "
            "catalogue's value, or to 5 % (assumption) if the catalogue has none."),
    };
    return all;
  }
};

template <>
struct Table<RepairDocument> {
  static const char* name() { return "repair"; }
  static Fields<RepairDocument> fields() {
    static constexpr Field<RepairDocument> all[]{
        optional_field<Enum<Repairer>, &RepairDocument::by>("by",
                                                            "Who ends the fault. With 'itself', it ends without intervention. With 'people', the "
                                                            "repair begins when somebody is on duty according to 'operations.coverage'."),
        optional_field<Integer<1, 10'000>, &RepairDocument::crews>(
            "crews",
            "The number of repair crews, each of which repairs one fault at a time. If all crews are busy, "
            "further faults wait in the order in which they occurred. Default: no limit."),
        optional_field<Name, &RepairDocument::crew>(
            "crew", "The name of the crew. Failure modes that name the same crew share it. Default: each failure mode has its own crew."),
        optional_field<Integer<0, 10'000>, &RepairDocument::spares>(
            "spares", "The number of spare parts in stock. Each fault uses one, and a new one is ordered."),
        optional_field<LawText, &RepairDocument::delivery>(
            "delivery", "The delivery time of a spare part. If no part is in stock, the repair waits for the next delivery."),
    };
    return all;
  }
};

namespace {

// Reads `people`, {by: people, crews: 1, crew: hardware} or {spares: 1, delivery: 10days}.
struct RepairText {
  using Value = RepairDocument;
  static bool read(const Node& node, RepairDocument& out, Context& context) {
    if (node.kind == Node::Kind::map) return Object<RepairDocument>::read(node, out, context);
    return read_into<Enum<Repairer>>(node, out.by, context);
  }
  static std::string schema(Definitions& definitions) {
    return any_of({Enum<Repairer>::schema(definitions), Object<RepairDocument>::schema(definitions)});
  }
};

void apply(const RepairDocument& document, failure::Mode& mode, Context& context) {
  failure::Repair& repair = mode.repair;
  if (document.by.given && *document.by == Repairer::itself && !document.crew.given && !document.crews.given)
    repair = {};  // `by: itself` also removes the crew and parts of the catalogue's entry.
  if (document.by.given) repair.people = *document.by == Repairer::people;
  if (document.crews.given) {
    repair.crews = *document.crews;
    if (repair.crew.empty()) repair.crew = mode.name;
  }
  if (document.crew.given) repair.crew = *document.crew;
  if (document.crew.given && repair.crews == 0)
    context.error(document.crew.place, "'crew' also requires 'crews', as in '{crew: " + repair.crew + ", crews: 1}'");
  if (document.spares.given || document.delivery.given) {
    const Place& place = document.spares.given ? document.spares.place : document.delivery.place;
    if (!repair.parts) repair.parts.emplace();
    if (document.spares.given) repair.parts->spares = *document.spares;
    if (document.delivery.given) repair.parts->delivery = *document.delivery;
    if (repair.parts->delivery == Law{}) context.error(place, "'spares' requires a delivery time, such as '{spares: 1, delivery: 10days}'");
  }
  if (repair.parts && !repair.crew.empty()) {
    const Place& place = document.spares.given     ? document.spares.place
                         : document.delivery.given ? document.delivery.place
                         : document.crews.given    ? document.crews.place
                                                   : document.crew.place;
    context.error(place, "a fault cannot wait for both spares and crews. Remove one of them");
  }
}

}  // namespace

Fields<ModeDocument> Table<ModeDocument>::fields() {
  static constexpr Field<ModeDocument> all[]{
      optional_field<Enum<failure::Scope>, &ModeDocument::scope>(
          "scope", "The kind of element that a fault hits, such as a node or a zone. Each element of this kind fails independently."),
      optional_field<Enum<failure::Effect>, &ModeDocument::effect>("effect", "What a fault does to the element."),
      optional_field<RateText, &ModeDocument::rate>("rate", "How often one element fails. Only the time in which the element is working counts."),
      optional_field<ArrivalText, &ModeDocument::arrival>("arrival",
                                                          "How regular the times between faults are: 'exponential' for independent faults, 'regular' "
                                                          "for maintenance. Default: exponential, or as in the catalogue."),
      optional_field<Fraction, &ModeDocument::availability>(
          "availability",
          "The availability of one element, such as '99.95%' from a provider's SLA. Set it instead of "
          "either 'rate' or 'duration', and the missing value is derived from it."),
      optional_field<LawText, &ModeDocument::duration>("duration", "How long a fault lasts."),
      optional_field<DurationRangeText, &ModeDocument::duration_range>("durationRange", "The plausible range of the mean duration."),
      optional_field<OrOff<Object<EscalationDocument>>, &ModeDocument::escalates>(
          "escalates",
          "The probability that a fault hits the enclosing element instead, such as the whole region of a zone: '{to: "
          "region, probability: 5%}'. If a fault escalates, the whole larger element fails at once."),
      optional_field<RepairText, &ModeDocument::repair>("repair", "Who ends the fault, and whether it waits for operators or spare parts."),
      optional_field<Fraction, &ModeDocument::loss>(
          "loss", "The share of packets that are lost (effect lossy), or the share of CPU time that is lost (effect slow-cpu)."),
      optional_field<PositiveTime, &ModeDocument::extra_delay>(
          "extraDelay", "The additional delay of each message (effect slow), or of each write (effect slow-disk)."),
      optional_field<PositiveTime, &ModeDocument::within>(
          "within",
          "Only for the scope cluster: a round-trip time that restricts the failure mode to multi-region clusters whose "
          "regions are close together. Each region must be within this round-trip time of the next one."),
      optional_field<Flag, &ModeDocument::deletes>("deletes",
                                                   "Only for the effect replace on a cluster: whether an operator or software deletes the "
                                                   "data. Backups survive this, but a hot standby replicates the deletion."),
      optional_field<Enum<failure::Holder>, &ModeDocument::ends>(
          "ends",
          "Only for the effects stop and planned-stop: whether the fault destroys the container, the pod or the node. A broker "
          "loses its data if its disk.lifetime is the same as this value, or shorter. For a fault that destroys volumes, use "
          "the effect replace instead. Default: depends on the scope, the effect and the platform."),
      optional_field<List<Sited<Name>, 1, Single::allowed>, &ModeDocument::components>(
          "components", "Only for the scopes component and external: the components that the fault hits. Default: all."),
      optional_field<Text, &ModeDocument::source>("source", "The source of rate and duration, or the word 'assumption'."),
      optional_field<Enum<failure::Evidence>, &ModeDocument::evidence>(
          "evidence",
          "How well the rate is supported by data. The results show how much of the downtime comes "
          "from assumed rates. Default: 'assumed' if the source begins with 'assumption', 'measured' "
          "if the scenario gives the rate, otherwise as in the catalogue."),
      optional_field<Enum<failure::Evidence>, &ModeDocument::duration_evidence>(
          "durationEvidence",
          "How well the duration is supported by data. Default: derived from 'evidence' and "
          "'source' if the scenario gives the duration, otherwise as in the catalogue."),
      optional_field<Enum<failure::FaultKind>, &ModeDocument::kind>(
          "kind",
          "The category under which the downtime is reported. Systemic faults are operator errors and bugs that hit "
          "the whole cluster at once. Default: systemic if the scope is cluster, unless the fault is planned, stops "
          "only exports, or sets 'within'. All other faults are infrastructure faults."),
  };
  return all;
}

namespace {

// Sets the rate so that elements reach the given availability with the duration of the mode. If the document gives the rate, sets the duration
// instead.
void promise(const ModeDocument& document, failure::Mode& mode, Context& context) {
  const double up = *document.availability;
  if (document.rate.given && document.duration.given) {
    context.error(document.availability.place, "rate and duration already determine the availability. Remove one of the three");
  } else if (up <= 0 || up >= 1) {
    context.error(document.availability.place,
                  "expected more than 0 % and less than 100 %. To turn the fault off, write '" + *document.name + ": off'");
  } else if (document.rate.given && document.rate->base > 0) {
    const double down_s = (1 - up) / up / document.rate->base;
    mode.duration = mode.duration.mean_s() > 0 ? mode.duration.stretched(down_s / mode.duration.mean_s()) : Law::exponential(from_seconds(down_s));
  } else if (!document.rate.given) {
    const double per_s = (1 - up) / up / mode.duration.sample_mean_s();
    mode.up_time = up_time({per_s, per_s, per_s}, document.arrival.given ? *document.arrival : arrival_of(mode.up_time));
    mode.rate_per_year = {per_s * seconds(year), per_s * seconds(year)};
  }
}

}  // namespace

bool check_new_mode(const ModeDocument& document, const Place& place, Context& context) {
  std::string missing;
  const auto need = [&](bool given, const char* name) {
    if (!given) missing += std::string(missing.empty() ? "" : ", ") + name;
  };
  need(document.scope.given, "scope");
  need(document.effect.given, "effect");
  // The rate follows from availability and duration, or the duration from availability and rate.
  const bool follows = document.availability.given && (document.rate.given || document.duration.given);
  if (document.availability.given) {
    need(follows, "rate or duration");
  } else {
    need(document.rate.given, "rate");
    need(document.duration.given, "duration");
  }
  return missing.empty() || context.error(place, "'" + *document.name + "' is not in the catalogue, so it needs " + missing);
}

failure::Mode new_mode(const std::string& name) {
  failure::Mode mode;
  mode.name = name;
  mode.up_time = Law::exponential(year);
  mode.source = "the scenario";
  return mode;
}

const char* misplaced(failure::Effect effect, failure::Scope scope) {
  using enum failure::Effect;
  using failure::Scope;
  if (effect == export_stop) return scope == Scope::cluster ? nullptr : "the effect export-stop requires the scope cluster";
  if (effect == cut_clients) {
    const bool fits = scope == Scope::broker || scope == Scope::region || scope == Scope::cluster || scope == Scope::backbone;
    return fits ? nullptr : "the effect cut-clients requires the scope broker, region, cluster or backbone";
  }
  return scope != Scope::backbone || effect == cut || effect == slow || effect == lossy ? nullptr : "the backbone supports only the effects cut, slow, lossy and cut-clients";
}

namespace {

void apply_holder(const ModeDocument& document, failure::Mode& mode, Context& context) {
  if (!document.ends.given) return;
  mode.ends = *document.ends;
  if (!traits(mode.effect).stops || traits(mode.effect).damages_disks())
    context.error(document.ends.place, "'ends' applies only to the effects stop and planned-stop");
  else if (mode.ends == failure::Holder::volume)
    context.error(document.ends.place, "expected container, pod or node. For a fault that destroys volumes, use the effect replace");
}

void apply_evidence(const ModeDocument& document, failure::Mode& mode) {
  using enum failure::Evidence;
  const bool names_assumption = document.source.given && document.source->starts_with("assumption");
  const failure::Evidence own = document.evidence.given ? *document.evidence : names_assumption ? assumed : measured;
  if (document.rate.given || document.availability.given || document.evidence.given || names_assumption) mode.evidence = own;
  if (document.duration.given || document.availability.given) mode.is_duration_assumed = own == assumed;
  if (document.duration_evidence.given) mode.is_duration_assumed = *document.duration_evidence == assumed;
}

}  // namespace

bool apply(const ModeDocument& document, failure::Mode& mode, Context& context) {
  const std::size_t before = context.error_count();
  if (document.scope.given) mode.scope = *document.scope;
  if (document.effect.given) mode.effect = *document.effect;
  if (document.duration.given) {
    mode.duration = *document.duration;
    mode.duration_factor = {1, 1};  // The plausible range of the catalogue does not apply to the new duration.
    if (!std::isfinite(mode.duration.mean_s()))
      context.error(document.duration.place,
                    "this distribution has no finite mean, so the downtime cannot be computed. A pareto distribution needs a tail above 1");
  }
  if (document.availability.given) promise(document, mode, context);
  if (document.duration_range.given) mode.duration_factor = *document.duration_range;
  // A scenario that gives evictions another scope or effect describes a fault of its own.
  const bool is_redefined = mode.scope != failure::Scope::pool_in_zone || !traits(mode.effect).crashes();
  if (is_redefined && mode.escalation && mode.escalation->to == failure::Scope::spot_in_region) mode.escalation.reset();
  if (document.escalates) apply(*document.escalates, document.name.place, mode, context);
  // The catalogue's wait for people applies neither to an effect that nobody repairs, nor in addition to a promised availability.
  if (!failure::can_be_repaired(mode.effect) || document.availability.given) mode.repair.people = false;
  if (document.repair) apply(*document.repair, mode, context);
  if (document.loss.given) mode.loss = *document.loss;
  if (document.extra_delay.given) mode.extra_delay = *document.extra_delay;
  if (document.within.given) mode.within = *document.within;
  if (document.deletes.given) mode.deletes = *document.deletes;
  if (mode.deletes && (mode.effect != failure::Effect::replace || mode.scope != failure::Scope::cluster)) {
    if (document.deletes.given) context.error(document.deletes.place, "'deletes' needs 'scope: cluster' and 'effect: replace'");
    mode.deletes = false;
  }
  apply_holder(document, mode, context);
  if (document.kind.given) mode.kind = *document.kind;
  if (document.kind.given && mode.kind == failure::FaultKind::systemic && mode.scope != failure::Scope::cluster)
    context.error(document.kind.place, "'kind: systemic' needs 'scope: cluster', because such a fault hits the whole cluster at once");
  if (document.source.given) mode.source = *document.source;
  apply_evidence(document, mode);
  if (!document.components.empty()) mode.components.clear();
  for (const auto& name : document.components) mode.components.push_back(*name);
  if (document.rate.given) {
    if (document.rate->base <= 0)
      context.error(document.rate.place, "the rate must be above 0. To turn the fault off, write '" + *document.name + ": off' instead");
    else if (1 / document.rate->base > 1e5 * seconds(year))
      context.error(document.rate.place,
                    "the rate is less than once in 100,000 years. To turn the fault off, write '" + *document.name + ": off' instead");
    else if (document.rate->base > 1)
      context.error(document.rate.place, "the rate must be at most one fault per second");
    mode.rate_per_year = {document.rate->low * seconds(year), document.rate->high * seconds(year)};
  }
  if (context.error_count() == before && (document.rate.given || document.arrival.given)) {
    const Arrival arrival = document.arrival.given ? *document.arrival : arrival_of(mode.up_time);
    const RateRange rate = document.rate.given ? *document.rate : RateRange{1 / mode.up_time.mean_s(), 0, 0};
    mode.up_time = up_time(rate, arrival);
  }

  using enum failure::Scope;
  const Place place = document.effect.given ? document.effect.place : document.scope.given ? document.scope.place : document.name.place;
  const bool is_pair = mode.scope == zone_pair || mode.scope == region_pair;
  const bool is_cut = failure::is_cut(mode.effect);
  const bool is_link = is_cut || traits(mode.effect).slows_links();
  const bool is_beside = mode.scope == component || mode.scope == external;
  if (is_beside && (mode.effect != failure::Effect::stop || mode.escalation))
    context.error(place, "the scopes component and external support only the effect stop, and their faults cannot escalate");
  if (!is_beside && !mode.components.empty()) context.error(place, "'components' applies only to the scopes component and external");
  if (const char* why = misplaced(mode.effect, mode.scope)) context.error(place, why);
  if (is_pair && !is_link) context.error(place, "a link between two places can only be cut, slow or lossy");
  if (mode.escalation && !failure::encloses(mode.escalation->to, mode.scope))
    context.error(place, std::string("a fault of a ") + Enum<failure::Scope>::word(mode.scope) + " cannot escalate to a " +
                             Enum<failure::Scope>::word(mode.escalation->to) +
                             ". Faults escalate in the order broker, node, rack, zone, region. A broker can "
                             "also escalate to its cluster, and a node to its pool-in-zone");
  else if (mode.escalation && !failure::can_escalate(mode.effect))
    context.error(place, std::string("the effect ") + Enum<failure::Effect>::word(mode.effect) + " cannot escalate. Write 'escalates: off'");
  if ((mode.repair.people || !mode.repair.crew.empty() || mode.repair.parts) && !failure::can_be_repaired(mode.effect))
    context.error(place, std::string("operators cannot repair the effect ") + Enum<failure::Effect>::word(mode.effect) + ". Write 'repair: itself'");
  if (is_cut && (mode.scope == cluster || (mode.escalation && mode.escalation->to == cluster)))
    context.error(place, "a cluster cannot be cut from itself");
  const auto is_of_pools = [](failure::Scope scope) { return scope == pool_in_zone || scope == spot_in_region; };
  if (is_cut && (is_of_pools(mode.scope) || (mode.escalation && is_of_pools(mode.escalation->to))))
    context.error(place, "the nodes of a pool cannot be cut off, because they have no separate link to the rest of their zone");
  if (mode.effect == failure::Effect::lossy && mode.loss <= 0) context.error(place, "the effect lossy needs a loss such as '15%'");
  if (mode.effect == failure::Effect::lossy && mode.loss >= 1)
    context.error(place, "the loss must be below 100 %. To drop all packets, use the effect cut");
  const bool lacks_cpu = mode.effect == failure::Effect::slow_cpu;
  if (lacks_cpu && (mode.loss <= 0 || mode.loss >= 1)) context.error(place, "the effect slow-cpu needs a loss below 100 %, such as '90%'");
  const bool is_slow = mode.effect == failure::Effect::slow || mode.effect == failure::Effect::slow_disk;
  if (is_slow && mode.extra_delay <= Duration{0})
    context.error(place, std::string("the effect ") + Enum<failure::Effect>::word(mode.effect) + " needs an extraDelay such as '50ms'");
  if (document.loss.given && mode.effect != failure::Effect::lossy && !lacks_cpu)
    context.error(document.loss.place, "loss applies only to the effects lossy and slow-cpu");
  if (document.within.given && mode.scope != cluster) context.error(document.within.place, "'within' applies only to the scope cluster");
  if (document.extra_delay.given && !is_slow) context.error(document.extra_delay.place, "extraDelay applies only to the effects slow and slow-disk");
  return context.error_count() == before;
}

}  // namespace nines::scenarios
