#include <algorithm>

#include "analysis/report/rewording.hpp"
#include "analysis/why/picture.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/explain/explanation.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

bool is_picture(Format format) { return format == Format::mermaid || format == Format::dot; }

std::string explanation_text(const Evaluation& evaluation, const analysis::Book& book, Format format) {
  switch (format) {
    case Format::mermaid: return analysis::mermaid(evaluation.world());
    case Format::dot: return analysis::dot(evaluation.world());
    case Format::json: return json(book);
    case Format::markdown: return markdown(document_of(book));
    default: return text(book);
  }
}

}  // namespace

Exit explain(const Arguments& arguments) {
  const auto loaded = load(arguments);
  if (!loaded) return loaded.error();
  auto out = AnswerWriter::probe(arguments);
  if (!out) {
    log_errors(out.error());
    return Exit::input_or_output;
  }
  const Request request = request_of(arguments, Request::Method::automatic);
  const Evaluation evaluation = Evaluator().evaluate(*loaded->source, request);
  const Format format = arguments.format.value_or(Format::table);
  const std::vector<AnswerFile> files = answer_files(arguments);
  Explained explained;
  if (!is_picture(format) || !std::all_of(files.begin(), files.end(), [](const AnswerFile& file) { return is_picture(file.format); })) {
    listen_to_signals();
    explained = arguments.against_reference ? against_reference(evaluation, request) : explain(*loaded->source, evaluation, request);
  }
  analysis::Book book = reworded(std::move(explained.book), table_words_of(evaluation.scenario()));
  if (!arguments.full && !arguments.against_reference) book.answer.next.emplace_back("Add --full to see all causes and improvements.");
  const auto written = out->write([&](Format of_file) { return explanation_text(evaluation, book, of_file); });
  if (!written) log_errors(written.error());
  if (format == Format::table && !arguments.full)
    std::erase_if(book.answer.lines, [](const analysis::AnswerLine& line) { return line.figure == "Evidence" || line.figure == "Clients"; });
  const Exit printed = format == Format::table ? print(book, arguments) : print(explanation_text(evaluation, book, format));
  const Exit ended = exit_after({explained.stop, explained.broken});
  const Exit exit = ended != Exit::fine ? ended : written ? printed : Exit::input_or_output;
  if (book.designs.empty()) return exit;  // A diagram and the deviations from the reference have no verdict.
  return enforced_exit(exit, book.designs.front().verdict.kind, enforced_by(arguments));
}

}  // namespace nines::scenarios
