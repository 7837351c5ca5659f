// Places and errors as bytes, for the journal of a batch.
#pragma once

#include "models/base/bytes.hpp"
#include "models/base/result.hpp"

namespace nines::scenarios {

inline void store_place(const Place& place, ByteWriter& to) {
  to.text(place.file);
  to.number(static_cast<std::uint64_t>(place.line));
  to.number(static_cast<std::uint64_t>(place.column));
}

inline Place stored_place(ByteReader& from) { return {std::string(from.text()), static_cast<int>(from.number()), static_cast<int>(from.number())}; }

inline void store_errors(const Errors& errors, ByteWriter& to) {
  to.number(errors.size());
  for (const Error& error : errors) {
    store_place(error.place, to);
    to.text(error.what);
  }
}

inline Errors stored_errors(ByteReader& from) {
  Errors errors(from.count(4));
  for (Error& error : errors) error = {stored_place(from), std::string(from.text())};
  return errors;
}

}  // namespace nines::scenarios
