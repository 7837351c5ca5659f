// The mutation law: no change of a deployment's files vanishes in the gate. Nothing is solved or simulated.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <iostream>
#include <map>

#include <boost/algorithm/string/join.hpp>
#include <gtest/gtest.h>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/commands/compare/files/settings_gate.hpp"
#include "sim/commands/compare/gate.hpp"
#include "sim/run/source/from.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/source_path.hpp"

namespace nines::scenarios {
namespace mutation_test {

using Texts = std::vector<std::string>;
using Visit = std::function<void(const std::string& what)>;

Texts parts_of(const std::string& text, char separator) {
  Texts parts(1);
  for (const char c : text) {
    if (c == separator)
      parts.emplace_back();
    else
      parts.back() += c;
  }
  return parts;
}

std::string text_at(const std::string& path) { return read_text(path, most_import_bytes).value(); }

// The seeds of the fuzzer have a mark in front, and a byte 1 between their files.
std::map<std::string, Texts> samples() {
  std::map<std::string, Texts> all;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(source_path("tests/fuzz/forms")))
    if (entry.is_regular_file()) all[entry.path()] = parts_of(text_at(entry.path()).substr(1), '\x01');
  all["kubectl"] = {text_at(source_path("tests/scenarios/reader/import/kubectl/kind.json"))};
  return all;
}

Source::Loaded imported(const Texts& files) {
  std::string scenario = "apiVersion: nines/v1\nkind: Scenario\nfrom:\n";
  for (std::size_t i = 0; i < files.size(); ++i) {
    const std::string name = "file" + std::to_string(i);
    if (files.front().find(name) == std::string::npos) scenario += "  - " + name + '\n';
  }
  Inputs inputs{.scenario = {"cluster.yaml", scenario}};
  inputs.reader = [files](const std::string& path, std::size_t) -> Result<std::string> {
    for (std::size_t i = 0; i < files.size(); ++i)
      if (std::filesystem::path(path).filename() == "file" + std::to_string(i)) return files[i];
    return fail(Place{}, "cannot read " + path);
  };
  return with_basis(std::move(inputs), {}).and_then([](Inputs whole) { return Source::of(std::move(whole)); });
}

std::string other_value(std::string text) {
  const std::size_t digit = text.find_last_of("012345678");
  if (digit == std::string::npos) return text == "true" ? "false" : text + 'x';
  ++text[digit];
  return text;
}

// Changes and deletes each line of a text, or each word of a single line.
void mutate_text(std::string& text, const std::string& path, const Visit& visit) {
  const std::string whole = text;
  const std::string separator = whole.find('\n') == std::string::npos ? " " : "\n";
  const Texts parts = parts_of(whole, separator.front());
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (parts.size() > 1 && (parts[i].empty() || parts[i].starts_with('#'))) continue;
    for (const std::string& other : {other_value(parts[i]), std::string()}) {
      Texts changed = parts;
      changed[i] = other;
      text = boost::algorithm::join(changed, separator);
      if (parts.size() > 1 || !other.empty()) visit(std::string(path).append(other.empty() ? " without " : " with another ").append(parts[i]));
    }
  }
  text = whole;
}

template <class Child>
void visit_without(std::vector<Child>& children, std::size_t index, const std::string& path, const Visit& visit) {
  const Child child = children[index];
  children.erase(children.begin() + static_cast<std::ptrdiff_t>(index));
  visit(path + " deleted");
  children.insert(children.begin() + static_cast<std::ptrdiff_t>(index), child);
}

void mutate(Node& node, const std::string& path, const Visit& visit) {
  if (node.kind == Node::Kind::scalar) mutate_text(node.text, path, visit);
  for (std::size_t i = 0; i < node.entries.size(); ++i) {
    const std::string below = path + '/' + node.entries[i].key;
    mutate(node.entries[i].value, below, visit);
    visit_without(node.entries, i, below, visit);
  }
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    mutate(node.items[i], path + '/' + std::to_string(i), visit);
    visit_without(node.items, i, path + '/' + std::to_string(i), visit);
  }
}

std::string text_of_documents(const Node& documents) {
  std::string text;
  for (const Node& document : documents.items) text += "---\n" + document.written() + '\n';
  return text;
}

// The files of a side, as if the model could not express them.
Inputs as_outline(const Source& source) {
  Basis outline = *source.inputs().basis;
  outline.limits = {{{outline.files.front().name, 1, 1}, "it is a test"}};
  outline.release.clear();
  outline.chart_version.clear();
  Inputs inputs = source.inputs();
  inputs.basis = std::make_shared<const Basis>(std::move(outline));
  return inputs;
}

// "refused", "vanished", or the status of the first difference. The gate must act on each status.
std::string fate_of(const Source& base, const Texts& files) {
  const auto head = imported(files);
  if (!head) return "refused";
  const auto side_of = [](const Source& source) {
    Side side;
    side.source = &source;
    side.scenario = &source.scenario();
    return side;
  };
  const Gated gated = gate(side_of(base), side_of(*head), {.tolerances = {}, .policy = Policy::safety, .is_in_place = true});
  const auto& rows = std::ranges::find(gated.sheets, "file_changes", &analysis::Table::key)->rows;
  std::map<std::string, std::size_t> count;
  for (const auto& row : rows) ++count[row.front().text];
  EXPECT_GE(gated.may_matter, count["may_matter"]);
  EXPECT_GE(gated.unjudged.size() - gated.may_matter, count["minor"]);
  EXPECT_TRUE(count["harmful"] == 0 || analysis::worst(gated.gates) == analysis::Verdict::failed);
  const Basis &was = *base.inputs().basis, &is = *head->inputs().basis;
  const bool is_other_release = was.release != is.release || was.chart_version != is.chart_version;
  const bool has_step = std::ranges::any_of(gated.gates, [](const analysis::Gate& one) { return !one.row.note.empty() || one.row.head == "changed"; });
  EXPECT_TRUE(count["judged"] == 0 || !gated.changed.empty() || is_other_release || has_step);
  if (analysis::worst(gated.gates) == analysis::Verdict::failed) {
    const Gated alone = gate_of_settings(as_outline(base), as_outline(*head), {.tolerances = {}, .policy = Policy::safety, .enforces = true});
    EXPECT_NE(analysis::worst(alone.gates), analysis::Verdict::passed) << "what fails with a model stops the gate without one";
  }
  return rows.empty() ? "vanished" : rows.front().front().text;
}

TEST(MutationLaw, EachChangeOfASampleIsRefusedJudgedInertOrListed) {
  const std::size_t stride = testing_worlds::takes_whole_samples() ? 1 : 7;
  std::size_t number = testing_worlds::test_seed();
  std::map<std::string, int> fates;
  for (auto& sample : samples()) {
    SCOPED_TRACE(sample.first);
    Texts& files = sample.second;
    const auto base = imported(files);
    EXPECT_TRUE(base) << render(base.error().errors, "");
    if (!base) continue;
    for (std::string& file : files) {
      const std::string original = file;
      Node documents;
      documents.items = read_documents({"file", file}).value_or(std::vector<Node>());
      const bool is_yaml = !documents.items.empty() && !documents.items.front().entries.empty();
      const Visit visit = [&](const std::string& what) {
        if (++number % stride != 0) return;
        SCOPED_TRACE(what);
        if (is_yaml) file = text_of_documents(documents);
        const std::string fate = fate_of(*base, files);
        EXPECT_NE(fate, "vanished");
        ++fates[fate];
      };
      if (is_yaml) {
        file = text_of_documents(documents);
        EXPECT_EQ(fate_of(*base, files), "vanished") << "another layout is no change";
        mutate(documents, "", visit);
      } else {
        mutate_text(file, "", visit);
      }
      file = original + "\n---\n{apiVersion: example.org/v1, kind: Unheard, metadata: {name: a}}\n";
      const std::string fate = fate_of(*base, files);
      // In a file of Helm values, this is no resource, but three keys that the chart does not read.
      const bool is_values = is_yaml && documents.items.front().find("kind") == nullptr;
      EXPECT_TRUE(fate == "refused" || fate == "may_matter" || (is_values && fate == "minor")) << fate;
      ++fates[fate];
      file = original;
    }
  }
  for (const auto& [fate, count] : fates) std::cout << fate << ": " << count << '\n';
  EXPECT_GT(fates["may_matter"], fates["refused"]);
  EXPECT_GT(fates["judged"], 0);
}

}  // namespace mutation_test
}  // namespace nines::scenarios
