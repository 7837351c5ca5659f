// Tables of fields: one table for each struct that is read from a map, one field for each key.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "scenarios/reader/text/context.hpp"
#include "scenarios/reader/text/node.hpp"
#include "scenarios/reader/text/schema_text.hpp"

namespace nines::scenarios {

// One key of a map in the file. Only `read` knows the type of the struct that stores the value, so the code that walks a table is compiled only once.
struct AnyField {
  const char* name;
  const char* fallback;  // The default, as a scenario would write it. null: the key is required. "": the key is optional and has no default here.
  const char* source;    // The source of the default.
  // What the key means, in one sentence that is complete by itself. An optional key ends with what applies without it: "Default: the profile's."
  const char* doc;
  bool (*read)(const Node&, void* out, Context&);
  std::string (*schema)(Definitions&);
};

// A key whose value is stored in the struct S.
template <class S>
struct Field : AnyField {};

template <class S>
using Fields = std::span<const Field<S>>;

// Specialise it for each struct that is read from a map: `static const char* name()`, `static Fields<S> fields()`.
template <class S>
struct Table;

// A table of fields, without the type of its struct.
struct AnyFields {
  const void* all;
  std::size_t count;
  const AnyField& (*at)(const void* all, std::size_t index);
  const AnyField& operator[](std::size_t index) const { return at(all, index); }
};

// `List` is a span, an array or a vector of Field<S>.
template <class List>
AnyFields any(const List& fields) {
  using One = typename List::value_type;
  return {fields.data(), fields.size(), [](const void* all, std::size_t index) -> const AnyField& { return static_cast<const One*>(all)[index]; }};
}

// The following functions are used by several decoders.
std::string nearest(std::string_view word, const std::vector<std::string>& known);  // The most similar known word; empty when none is similar.
// "; did you mean 'x'?" or "; there are a, b, c".
std::string did_you_mean(std::string_view word, const std::vector<std::string>& known);
std::string did_you_mean(std::string_view word, const std::vector<std::string>& known, const Context& context);
bool check_map(const Node& node, const std::vector<std::string>& known, Context& context);  // True for a map without unknown or duplicate keys.
// Whether the map has an unknown key that is probably a misspelt `key`.
bool is_misspelt(const Node& map, std::string_view key, const std::vector<std::string>& known);
bool check_scalar(const Node& node, const char* expected, Context& context);
// Refuses unquoted words that YAML 1.1 reads as a boolean, null or number.
bool read_word(const Node& node, std::string& out, const char* expected, Context& context);
Node default_node(const char* text, const Place& place);
bool in_range(const Node& node, double value, double low, double high, const std::string& range, Context& context);
std::string number_text(double value);

// Reads a map into a struct. `out` must point to the struct that the table `fields` belongs to.
bool read_any(const Node& node, const AnyFields& fields, void* out, Context& context);

template <class List, class S>
bool read_fields(const Node& node, const List& fields, S& out, Context& context) {
  static_assert(std::is_same_v<typename List::value_type, Field<S>>);
  return read_any(node, any(fields), &out, context);
}

// The JSON Schema of a map with these fields.
std::string schema_of(const AnyFields& fields, Definitions& definitions);

template <class List>
std::string schema_of(const List& fields, Definitions& definitions) {
  return schema_of(any(fields), definitions);
}

// The following functions make a field from a pointer to the member that stores its value.

// MemberOf<decltype(&S::x)>: the struct S and the type of x.
template <class T>
struct MemberOf;
template <class S, class T>
struct MemberOf<T S::*> {
  using Struct = S;
  using Type = T;
};
template <class T>
inline constexpr bool is_written = false;
template <class T>
inline constexpr bool is_written<Written<T>> = true;
template <class T>
inline constexpr bool is_optional = false;
template <class T>
inline constexpr bool is_optional<std::optional<T>> = true;

template <class Codec, class T>
bool read_into(const Node& node, T& out, Context& context) {
  if constexpr (is_written<T>) {
    out.place = node.place;
    out.ok = Codec::read(node, out.value, context);
    out.given = out.ok && !node.is_default;
    return out.ok;
  } else if constexpr (is_optional<T>) {
    out.emplace();
    return read_into<Codec>(node, *out, context);
  } else {
    return Codec::read(node, out, context);
  }
}

template <class Codec, auto Member>
constexpr auto field(const char* name, const char* fallback, const char* source, const char* doc) {
  using S = typename MemberOf<decltype(Member)>::Struct;
  return Field<S>{{name, fallback, source, doc,
                   [](const Node& node, void* out, Context& context) { return read_into<Codec>(node, static_cast<S*>(out)->*Member, context); }, &Codec::schema}};
}
// A field for a member of a member, such as `range.from`, when the file has no map for `range`.
template <class Codec, auto Outer, auto Inner>
constexpr auto inner_field(const char* name, const char* fallback, const char* source, const char* doc) {
  using S = typename MemberOf<decltype(Outer)>::Struct;
  return Field<S>{{name, fallback, source, doc,
                   [](const Node& node, void* out, Context& context) { return read_into<Codec>(node, (static_cast<S*>(out)->*Outer).*Inner, context); },
                   &Codec::schema}};
}
template <class Codec, auto Member>
constexpr auto required(const char* name, const char* doc) {
  return field<Codec, Member>(name, nullptr, "", doc);
}
template <class Codec, auto Member>
constexpr auto optional_field(const char* name, const char* doc) {
  return field<Codec, Member>(name, "", "", doc);
}

}  // namespace nines::scenarios
