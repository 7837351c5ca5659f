// Codecs: each reads one kind of value and describes it in JSON Schema. `Value` is the type that it reads into.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "models/base/law.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {

// A map with the fields of S.
template <class S>
struct Object {
  using Value = S;

  static bool read(const Node& node, S& out, Context& context) { return read_fields(node, Table<S>::fields(), out, context); }

  static std::string schema(Definitions& definitions) {
    const std::string name = Table<S>::name();
    if (!definitions.contains(name)) {
      definitions[name] = "";  // Reserves the name: a table may refer to itself.
      definitions[name] = schema_of(Table<S>::fields(), definitions);
    }
    return reference(name);
  }
};

// Any text, such as a question or a source.
struct Text {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context);
  static std::string schema(Definitions&);
};

// A name of letters of any script, digits, '-', '_' and '.', so that it can be part of a path.
struct Name {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context);
  static std::string schema(Definitions&);
};

// A name that may contain slashes and stars: "us-east-1/a", "us-east-1/*", "orders/0".
struct PlaceName {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context);
  static std::string schema(Definitions&);
};

bool read_integer(const Node& node, std::int64_t& out, std::int64_t low, std::int64_t high, Context& context);

template <std::int64_t Low, std::int64_t High>
struct Integer {
  using Value = int;
  template <class T>
  static bool read(const Node& node, T& out, Context& context) {
    std::int64_t value = 0;
    if (!read_integer(node, value, Low, High, context)) return false;
    out = static_cast<T>(value);
    return true;
  }
  static std::string schema(Definitions&) { return integer_schema(Low, High); }
};

bool read_real(const Node& node, double& out, double low, double high, Context& context);

// A number within bounds, which are given in thousandths: not every compiler takes a double as a template parameter.
template <std::int64_t LowMilli, std::int64_t HighMilli>
struct Real {
  using Value = double;
  static constexpr double low = static_cast<double>(LowMilli) / 1000, high = static_cast<double>(HighMilli) / 1000;
  static bool read(const Node& node, double& out, Context& context) { return read_real(node, out, low, high, context); }
  static std::string schema(Definitions&) { return real_schema(low, high); }
};

bool read_duration(const Node& node, Duration& out, Duration low, Duration high, Context& context);

template <std::int64_t LowNs, std::int64_t HighNs>
struct Time {
  using Value = Duration;
  static bool read(const Node& node, Duration& out, Context& context) { return read_duration(node, out, Duration{LowNs}, Duration{HighNs}, context); }
  static std::string schema(Definitions&) { return duration_schema(Duration{LowNs}, Duration{HighNs}); }
};
inline constexpr std::int64_t century_ns = 100LL * year.count();
using AnyTime = Time<0, century_ns>;
using PositiveTime = Time<1, century_ns>;

// "0.15/year", "100/s". The value is per second.
struct Rate {
  using Value = double;
  static bool read(const Node& node, double& out, Context& context);
  static std::string schema(Definitions&);
};

// "64Gi", "0.5KiB".
struct Bytes {
  using Value = std::int64_t;
  static bool read(const Node& node, std::int64_t& out, Context& context);
  static std::string schema(Definitions&);
};

// "125MB/s", "10Gbit/s". Bytes per second; may be 0.
struct ByteRate {
  using Value = double;
  static bool read(const Node& node, double& out, Context& context);
  static std::string schema(Definitions&);
};

// "125MB/s", "10Gbit/s". Bytes per second, at least 1.
struct Bandwidth {
  using Value = double;
  static bool read(const Node& node, double& out, Context& context);
  static std::string schema(Definitions&);
};

// "0.15" or "15%".
struct Fraction {
  using Value = double;
  static bool read(const Node& node, double& out, Context& context);
  static std::string schema(Definitions&);
};

// "5000 USD/h".
struct MoneyPerHour {
  using Value = cost::Money;
  static bool read(const Node& node, cost::Money& out, Context& context);
  static std::string schema(Definitions&);
};

// The law of a duration: `10min`, or one of {exponential: {mean}}, {lognormal: {median, sigma}}, ..., with an optional min and max.
struct LawText {
  using Value = Law;
  static bool read(const Node& node, Law& out, Context& context);
  static std::string schema(Definitions&);
};

// true or false. Other words that YAML 1.1 reads as booleans, such as yes and on, are refused.
struct Flag {
  using Value = bool;
  static bool read(const Node& node, bool& out, Context& context);
  static std::string schema(Definitions&);
};

// Specialise it for each enum that files use: `static constexpr std::pair<const char*, E> words[]`.
template <class E>
struct Words;

template <class E>
struct Enum {
  using Value = E;
  static std::vector<std::string> names() {
    std::vector<std::string> all;
    for (const auto& [word, value] : Words<E>::words) all.emplace_back(word);
    return all;
  }
  static const char* word(E value) {
    for (const auto& [word, meaning] : Words<E>::words)
      if (meaning == value) return word;
    return "?";
  }
  static bool read(const Node& node, E& out, Context& context) {
    if (!check_scalar(node, "one word", context)) return false;
    for (const auto& [word, value] : Words<E>::words) {
      if (node.text != word) continue;
      out = value;
      context.explain(node, node.text);
      return true;
    }
    return context.error(node.place, "'" + node.text.substr(0, 80) + "' is not known here" + did_you_mean(node.text, names(), context));
  }
  static std::string schema(Definitions&) { return enum_schema(names()); }
};

// The one word that the format allows for a key such as apiVersion or kind.
template <class Word>
struct Constant {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    if (!check_scalar(node, Word::text, context)) return false;
    out = node.text;
    if (out == Word::text) return true;
    return context.error(node.place, "expected '" + std::string(Word::text) + "', not '" + out.substr(0, 80) + "'");
  }
  static std::string schema(Definitions&) { return constant_schema(json_text(Word::text)); }
};

// Whether a single value may stand for a list of one element.
enum class Single : std::uint8_t { refused, allowed };

bool all_scalars(const Node& list);

// The name of a list element in paths: its `name`, or else its index.
std::string element_name(const Node& item, std::size_t index);

template <class Codec, std::size_t Least = 0, Single One = Single::refused>
struct List {
  using Value = std::vector<typename Codec::Value>;
  static bool read(const Node& node, Value& out, Context& context) {
    if (node.kind != Node::Kind::list && One == Single::allowed) {
      out.resize(1);
      return Codec::read(node, out[0], context);
    }
    if (node.kind != Node::Kind::list) return context.error(node.place, "expected a list, '[...]' or lines that begin with '- '");
    if (node.items.size() < Least)
      return context.error(node.place, "expected at least " + std::to_string(Least) + (Least == 1 ? " element" : " elements"));
    if (node.items.size() > 20'000) return context.error(node.place, "the list exceeds the limit of 20,000 elements");
    bool good = true;
    const Context::OneValue whole(context, node, all_scalars(node));
    out.resize(node.items.size());
    for (std::size_t i = 0; i < node.items.size(); ++i) {
      const Context::Step step(context, element_name(node.items[i], i));
      if (node.items[i].kind == Node::Kind::missing) {
        good = context.error(node.items[i].place, "this element has no value");
        continue;
      }
      good = Codec::read(node.items[i], out[i], context) && good;
    }
    return good;
  }
  static std::string schema(Definitions& definitions) {
    const std::string item = Codec::schema(definitions);
    return One == Single::allowed ? single_or_list_schema(item, Least) : list_schema(item, Least);
  }
};

// A map from names that the user chooses to values of one kind. Each value stores its name in its member `name`.
template <class Codec>
struct Named {
  using Value = std::vector<typename Codec::Value>;
  static bool read(const Node& node, Value& out, Context& context) {
    if (node.kind != Node::Kind::map) return context.error(node.place, "expected a map, '{name: ...}'");
    if (node.entries.size() > 1000) return context.error(node.place, "the map exceeds the limit of 1,000 names");
    bool good = check_map(node, {}, context);
    for (const auto& entry : node.entries) {
      const Context::Step step(context, entry.key);
      typename Codec::Value value;
      Node key;
      key.kind = Node::Kind::scalar;
      key.place = entry.place;
      key.text = entry.key;
      std::string checked;
      Context quiet;  // Explanations have no entry for the name.
      if (!Name::read(key, checked, quiet)) good = context.error(entry.place, quiet.errors.front().what);
      value.name = {entry.key, entry.place, true, true};
      if (entry.value.kind == Node::Kind::missing) {
        good = context.error(entry.place, "'" + entry.key.substr(0, 80) + "' has no value");
        continue;
      }
      good = Codec::read(entry.value, value, context) && good;
      out.push_back(std::move(value));
    }
    return good;
  }
  static std::string schema(Definitions& definitions) { return names_schema(Codec::schema(definitions)); }
};

template <class Codec>
struct ValueOfName {
  using Value = NamedValue<typename Codec::Value>;
  static bool read(const Node& node, Value& out, Context& context) {
    out.value.place = node.place;
    out.value.given = out.value.ok = Codec::read(node, out.value.value, context);
    return out.value.ok;
  }
  static std::string schema(Definitions& definitions) { return Codec::schema(definitions); }
};
// A map from names to single values.
template <class Codec>
using NamedValues = Named<ValueOfName<Codec>>;

// `off`, or the value.
template <class Codec>
struct OrOff {
  using Value = typename Codec::Value;  // Must have a member `Written<bool> off`.
  static bool read(const Node& node, Value& out, Context& context) {
    if (node.kind == Node::Kind::scalar && node.text == "off") {
      out.off = {true, node.place, true, true};
      context.explain(node, "off");
      return true;
    }
    if (node.kind != Node::Kind::map) return context.error(node.place, "expected 'off' or a map, '{...}'");
    return Codec::read(node, out, context);
  }
  static std::string schema(Definitions& definitions) { return any_of({enum_schema({"off"}), Codec::schema(definitions)}); }
};

// The same codec with a value that keeps its place in the file.
template <class Codec>
struct Sited {
  using Value = Written<typename Codec::Value>;
  static bool read(const Node& node, Value& out, Context& context) { return read_into<Codec>(node, out, context); }
  static std::string schema(Definitions& definitions) { return Codec::schema(definitions); }
};

}  // namespace nines::scenarios
