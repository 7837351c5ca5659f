// Tables and sentences are written with the nouns "broker" and "partition". These functions put a product's own nouns in their place, for people.
// On premises, they also replace "zone" and "region". Pages do the same in page/shared/elements.js.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/book.hpp"
#include "models/failure/mode.hpp"

namespace nines::analysis {

// The nouns that all products share, and the usual ones otherwise. A noun that also names a place, such as "node", is left out, because one table
// can list both.
ProductWords table_words(std::span<const ProductWords> products);
ProductWords table_words(const Subject& subject);

// Both change `words` so that reworded() leaves a user's name alone, or the words for these faults.
void keep_name(const std::string& name, ProductWords& words);
void keep_names(const std::vector<failure::Mode>& faults, ProductWords& words);

// "2 brokers" gives "2 servers". Keys, options and names stay: cluster.brokers, 'brokers: 3', brokers-0, zone-partition, pool brokers.
std::string reworded(std::string_view text, const ProductWords& words);
ShortAnswer reworded(ShortAnswer answer, const ProductWords& words);
// Keys of tables and columns stay, and so do verbatim columns and cells of one word, which may be names.
Book reworded(Book book, const ProductWords& words);

}  // namespace nines::analysis
