#include "analysis/report/rewording.hpp"

#include <algorithm>
#include <vector>

#include "analysis/report/words.hpp"
#include "analysis/report/cluster_lines.hpp"

namespace nines::analysis {
namespace {

std::string shared_noun(std::span<const ProductWords> products, std::string ProductWords::*noun) {
  std::string usual = ProductWords{}.*noun;
  if (products.empty()) return usual;
  const std::string& first = products.front().*noun;
  const bool is_shared = std::all_of(products.begin(), products.end(), [&](const ProductWords& one) { return one.*noun == first; });
  return is_shared && first != "node" && first != "zone" && first != "region" ? first : usual;
}

// Whether a noun between these texts is a word of a sentence, and no part of a key or a name.
bool is_prose(std::string_view before, std::string_view after) {
  if (!before.empty() && before.back() != ' ' && before.back() != '(') return false;
  if (before.ends_with("pool ") || before.ends_with("network ")) return false;
  if (after.starts_with('s')) after.remove_prefix(1);
  if (after.empty() || after.find_first_of(" ,;)?'") == 0 || after.starts_with("-failover")) return true;
  if (after.front() != '.' && after.front() != ':') return false;
  const bool is_assignment = after.front() == ':' && after.find_first_of("0123456789") == 2;
  return after.size() == 1 || (after[1] == ' ' && !is_assignment);
}

bool is_in_name(std::string_view text, std::size_t at, const std::vector<std::string>& names) {
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) {
    const auto is_there = [&](const std::string& form) {
      return text.substr(at + 1 - std::min(at + 1, form.size()), 2 * form.size() - 1).find(form) != std::string_view::npos;
    };
    return is_there(name) || is_there(capitalized(name));
  });
}

void replace_noun(std::string& text, const std::string& usual, const std::string& own, const std::vector<std::string>& names) {
  for (std::size_t at = text.find(usual); at != std::string::npos; at = text.find(usual, at)) {
    const bool fits = is_prose(std::string_view(text).substr(0, at), std::string_view(text).substr(at + usual.size())) && !is_in_name(text, at, names);
    if (fits) text.replace(at, usual.size(), own);
    at += fits ? own.size() : usual.size();
  }
}

}  // namespace

ProductWords table_words(std::span<const ProductWords> products) {
  ProductWords words{.broker = shared_noun(products, &ProductWords::broker), .partition = shared_noun(products, &ProductWords::partition)};
  words.has_own_sites = !products.empty() && std::ranges::all_of(products, &ProductWords::has_own_sites);
  for (const ProductWords& product : products) words.names.insert(words.names.end(), product.names.begin(), product.names.end());
  return words;
}

ProductWords table_words(const Subject& subject) {
  std::vector<ProductWords> products;
  products.reserve(subject.clusters.size());
  for (const Subject::Cluster& cluster : subject.clusters) products.push_back(cluster.words);
  return table_words(products);
}

void keep_name(const std::string& name, ProductWords& words) {
  const ProductWords usual;
  for (std::string ProductWords::*noun : {&ProductWords::broker, &ProductWords::partition}) {
    if (words.*noun == usual.*noun || name.find(usual.*noun) == std::string::npos) continue;
    if (name.size() > (usual.*noun).size() + 1)
      words.names.push_back(name);
    else
      words.*noun = usual.*noun;  // The name cannot be told from the noun.
  }
}

void keep_names(const std::vector<failure::Mode>& faults, ProductWords& words) {
  for (const failure::Mode& fault : faults) keep_name(faults_called(fault.name), words);
}

std::string reworded(std::string_view text, const ProductWords& words) {
  std::string out(text);
  const auto replace = [&](const std::string& noun, const std::string& own) {
    replace_noun(out, noun, own, words.names);
    replace_noun(out, capitalized(noun), capitalized(own), words.names);
  };
  const ProductWords usual;
  for (const auto noun : {&ProductWords::broker, &ProductWords::partition}) {
    if (words.*noun == usual.*noun) continue;
    replace(usual.*noun, words.*noun);
  }
  if (!words.has_own_sites) return out;
  replace(PlaceWords{}.zone, own_places.zone);
  replace(PlaceWords{}.region, own_places.region);
  return out;
}

ShortAnswer reworded(ShortAnswer answer, const ProductWords& words) {
  const auto one = [&](std::string& text) { text = reworded(text, words); };
  const auto of_part = [&](const std::string& part) { return reworded(part, words); };
  for (auto* texts : {&answer.table.notes, &answer.losses.notes}) std::ranges::for_each(*texts, one);
  for (auto* messages : {&answer.alarms, &answer.sentences})
    for (Wording& message : *messages) message = message.changed(of_part);
  for (AnswerLine& line : answer.lines) {
    one(line.figure);
    line.words = line.words.changed(of_part);
  }
  for (Column& column : answer.table.columns) one(column.title);
  return answer;
}

Book reworded(Book book, const ProductWords& words) {
  const auto one = [&](std::string& text) { text = reworded(text, words); };
  const auto all = [&](std::vector<std::string>& texts) { std::for_each(texts.begin(), texts.end(), one); };
  book.answer = reworded(std::move(book.answer), words);
  for (auto* messages : {&book.brief.alarms, &book.brief.sentences})
    for (Wording& message : *messages) message = message.changed([&](const std::string& part) { return reworded(part, words); });
  for (auto* texts : {&book.headline, &book.notes}) all(*texts);
  for (Table& sheet : book.sheets) {
    one(sheet.title);
    one(sheet.method);
    all(sheet.notes);
    for (Column& column : sheet.columns) one(column.title);
    for (std::vector<Cell>& row : sheet.rows)
      for (std::size_t c = 0; c < std::min(row.size(), sheet.columns.size()); ++c)
        if (sheet.columns[c].content != Column::Content::verbatim && row[c].text.find(' ') != std::string::npos) one(row[c].text);
  }
  return book;
}

}  // namespace nines::analysis
