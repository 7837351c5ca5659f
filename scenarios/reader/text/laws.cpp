// The codec for laws of durations: `10min`, {exponential: {mean: 15min}}, {lognormal: {median: 2.5h, sigma: 1.2}, max: 2days}.
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

namespace {

using Shape = Real<50, 20'000>;  // Below 0.05, samples of a Weibull or gamma law overflow.
using Sigma = Real<0, 5'000>;
using Tail = Real<100, 100'000>;

struct ExponentialText {
  Written<Duration> mean;
};
struct LognormalText {
  Written<Duration> median, mean, p99;
  Written<double> sigma;
};
struct WeibullText {
  Written<Duration> scale, mean;
  Written<double> shape;
};
struct UniformText {
  Written<Duration> low, high;
};
struct GammaText {
  Written<Duration> mean;
  Written<double> shape;
};
struct ParetoText {
  Written<Duration> least;
  Written<double> tail;
};
struct LawDocument {
  Written<Duration> fixed, min, max;
  std::optional<ExponentialText> exponential;
  std::optional<LognormalText> lognormal;
  std::optional<WeibullText> weibull;
  std::optional<UniformText> uniform;
  std::optional<GammaText> gamma;
  std::optional<ParetoText> pareto;
};

}  // namespace

template <>
struct Table<ExponentialText> {
  static const char* name() { return "exponential"; }
  static Fields<ExponentialText> fields() {
    static constexpr Field<ExponentialText> all[]{required<PositiveTime, &ExponentialText::mean>("mean", "The mean duration.")};
    return all;
  }
};

template <>
struct Table<LognormalText> {
  static const char* name() { return "lognormal"; }
  static Fields<LognormalText> fields() {
    static constexpr Field<LognormalText> all[]{
        optional_field<PositiveTime, &LognormalText::median>("median", "The median duration. Use it together with 'sigma'."),
        optional_field<Sigma, &LognormalText::sigma>("sigma",
                                                     "The standard deviation of the logarithm of the duration. Use it together with 'median'."),
        optional_field<PositiveTime, &LognormalText::mean>("mean", "The mean duration. Use it together with 'p99'."),
        optional_field<PositiveTime, &LognormalText::p99>("p99", "The 99th percentile of the duration. Use it together with 'mean'."),
    };
    return all;
  }
};

template <>
struct Table<WeibullText> {
  static const char* name() { return "weibull"; }
  static Fields<WeibullText> fields() {
    static constexpr Field<WeibullText> all[]{
        optional_field<PositiveTime, &WeibullText::scale>("scale", "The 63rd percentile of the duration. Give either scale or mean."),
        optional_field<PositiveTime, &WeibullText::mean>("mean", "The mean duration. Give either scale or mean."),
        required<Shape, &WeibullText::shape>("shape",
                                             "The shape parameter. A shape of 1 gives an exponential distribution. The "
                                             "duration varies less with a higher shape, and more with a lower one."),
    };
    return all;
  }
};

template <>
struct Table<UniformText> {
  static const char* name() { return "uniform"; }
  static Fields<UniformText> fields() {
    static constexpr Field<UniformText> all[]{
        required<AnyTime, &UniformText::low>("low", "The shortest duration."),
        required<PositiveTime, &UniformText::high>("high", "The longest duration."),
    };
    return all;
  }
};

template <>
struct Table<GammaText> {
  static const char* name() { return "gamma"; }
  static Fields<GammaText> fields() {
    static constexpr Field<GammaText> all[]{
        required<PositiveTime, &GammaText::mean>("mean", "The mean duration."),
        required<Shape, &GammaText::shape>("shape",
                                           "The shape parameter. A shape of 1 gives an exponential distribution. The "
                                           "duration varies less with a higher shape, and more with a lower one."),
    };
    return all;
  }
};

template <>
struct Table<ParetoText> {
  static const char* name() { return "pareto"; }
  static Fields<ParetoText> fields() {
    static constexpr Field<ParetoText> all[]{
        required<PositiveTime, &ParetoText::least>("least", "The shortest duration."),
        required<Tail, &ParetoText::tail>(
            "tail", "The tail index. A smaller index makes very long durations more common. With an index of 1 or less, the mean is infinite."),
    };
    return all;
  }
};

template <>
struct Table<LawDocument> {
  static const char* name() { return "lawByName"; }
  static Fields<LawDocument> fields() {
    static constexpr Field<LawDocument> all[]{
        optional_field<AnyTime, &LawDocument::fixed>("fixed", "The duration is always the same."),
        optional_field<Object<ExponentialText>, &LawDocument::exponential>("exponential", "An exponential distribution, given by its mean."),
        optional_field<Object<LognormalText>, &LawDocument::lognormal>("lognormal",
                                                                       "A lognormal distribution, given by median and sigma or by mean and p99."),
        optional_field<Object<WeibullText>, &LawDocument::weibull>("weibull", "A Weibull distribution, given by its shape and either scale or mean."),
        optional_field<Object<UniformText>, &LawDocument::uniform>("uniform", "All durations between low and high are equally likely."),
        optional_field<Object<GammaText>, &LawDocument::gamma>("gamma", "A gamma distribution, given by mean and shape."),
        optional_field<Object<ParetoText>, &LawDocument::pareto>("pareto",
                                                                 "A Pareto distribution, given by the shortest duration and the tail index."),
        optional_field<AnyTime, &LawDocument::min>("min", "The lower limit of the distribution. No duration is shorter."),
        optional_field<PositiveTime, &LawDocument::max>("max", "The upper limit of the distribution. No duration is longer."),
    };
    return all;
  }
};

namespace {

bool to_law(const LognormalText& text, const Node& node, Law& out, Context& context) {
  if (text.median.given && text.sigma.given && !text.mean.given && !text.p99.given) {
    out = Law::lognormal(*text.median, *text.sigma);
    return true;
  }
  if (text.mean.given && text.p99.given && !text.median.given && !text.sigma.given) {
    // The 99th percentile of a lognormal law is at most exp(z^2/2) = 14.97 times its mean, with z = 2.3263.
    if (*text.p99 < *text.mean) return context.error(text.p99.place, "p99 is below the mean");
    if (seconds(*text.p99) > 14.9 * seconds(*text.mean))
      return context.error(text.p99.place, "no lognormal distribution has a p99 of more than 14.9 times its mean; give median and sigma");
    out = Law::lognormal_with_mean_and_p99(*text.mean, *text.p99);
    return true;
  }
  return context.error(node.place, "a lognormal distribution needs either median and sigma, or mean and p99");
}

bool to_law(const WeibullText& text, const Node& node, Law& out, Context& context) {
  if (text.scale.given == text.mean.given) return context.error(node.place, "a Weibull distribution needs shape and either scale or mean");
  out = text.scale.given ? Law::weibull(*text.scale, *text.shape) : Law::weibull_with_mean(*text.mean, *text.shape);
  return true;
}

bool to_law(const LawDocument& text, const Node& node, Law& out, Context& context) {
  const int laws = (text.fixed.given ? 1 : 0) + (text.exponential ? 1 : 0) + (text.lognormal ? 1 : 0) + (text.weibull ? 1 : 0) +
                   (text.uniform ? 1 : 0) + (text.gamma ? 1 : 0) + (text.pareto ? 1 : 0);
  if (laws != 1)
    return context.error(node.place, "expected exactly one distribution: fixed, exponential, lognormal, weibull, uniform, gamma or pareto");
  if (text.fixed.given) out = Law::fixed(*text.fixed);
  if (text.exponential) out = Law::exponential(*text.exponential->mean);
  if (text.lognormal && !to_law(*text.lognormal, *node.find("lognormal"), out, context)) return false;
  if (text.weibull && !to_law(*text.weibull, *node.find("weibull"), out, context)) return false;
  if (text.uniform) {
    if (*text.uniform->low > *text.uniform->high) return context.error(text.uniform->low.place, "low is above high");
    out = Law::uniform(*text.uniform->low, *text.uniform->high);
  }
  if (text.gamma) out = Law::gamma(*text.gamma->mean, *text.gamma->shape);
  if (text.pareto) out = Law::pareto(*text.pareto->least, *text.pareto->tail);
  if (text.min.given && text.max.given && *text.min > *text.max) return context.error(text.min.place, "min is above max");
  if (text.min.given || text.max.given) out = out.truncated(text.min.given ? *text.min : Duration{0}, text.max.given ? *text.max : Duration::max());
  return true;
}

}  // namespace

bool LawText::read(const Node& node, Law& out, Context& context) {
  const Context::OneValue whole(context, node, node.kind == Node::Kind::map);
  if (node.kind == Node::Kind::map) {
    LawDocument document;
    return Object<LawDocument>::read(node, document, context) && to_law(document, node, out, context);
  }
  if (node.kind == Node::Kind::list)
    return context.error(node.place, "expected a duration such as '10min' or a distribution such as {exponential: {mean: 15min}}, not a list");
  Duration fixed{0};
  if (!AnyTime::read(node, fixed, context)) return false;
  out = Law::fixed(fixed);
  return true;
}

std::string LawText::schema(Definitions& definitions) {
  if (!definitions.contains("law")) {
    definitions["law"] = "";
    definitions["law"] = any_of({duration_schema(), Object<LawDocument>::schema(definitions)});
  }
  return reference("law");
}

}  // namespace nines::scenarios
