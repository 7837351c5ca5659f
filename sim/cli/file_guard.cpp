#include "sim/cli/file_guard.hpp"

#include <filesystem>
#include <system_error>
#include <vector>

#include <fmt/format.h>

#include "analysis/export/pending_file.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/helm_files.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"

namespace nines::scenarios {
namespace {

struct NamedOutput {
  std::string option, path;
};

// Not derived from std::exception, so that no handler for the errors of a library catches it.
struct FileClash {
  std::string what;
};

std::string real_path(const std::string& path) {
  std::error_code error;
  const std::filesystem::path real = std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
  return error ? path : real.string();
}

std::vector<NamedOutput> outputs_of(const Arguments& arguments) {
  std::vector<NamedOutput> all{{"--write", arguments.write},
                               {"--space", arguments.space},
                               {"--drill", arguments.observed.drill},
                               {"--helm", arguments.helm},
                               {"--helm", scenario_next_to(arguments.helm)},
                               {"--out", arguments.out}};
  for (const std::string& path : arguments.answer_paths) all.push_back({"--out", path});
  if (arguments.command == Command::advise && arguments.write.empty()) all.push_back({"the default of --write", default_advice_file});
  if (arguments.command == Command::report && arguments.out.empty() && arguments.write.empty() && !arguments.format)
    all.push_back({"the default of --out", default_report_file});
  std::erase_if(all, [](const NamedOutput& output) { return output.path.empty() || analysis::is_stream(output.path); });
  return all;
}

// The inputs that the command line names. Results and journals are only found here, because read_text() does not read them.
std::vector<std::string> named_inputs(const Arguments& arguments) {
  std::vector<std::string> all{arguments.from}, journals;
  if (arguments.command == Command::merge) {
    for (const std::string& operand : arguments.operands) journals.insert(journals.end(), {operand, operand + ".journal"});
  } else if (arguments.command != Command::import) {
    all.insert(all.end(), arguments.operands.begin(), arguments.operands.end());
  }
  if (arguments.command == Command::sweep || arguments.command == Command::run)
    for (const std::string& path : arguments.answer_paths) journals.push_back(path + ".journal");
  std::error_code ignored;
  for (const std::string& folder : journals)
    for (const auto& file : std::filesystem::directory_iterator(folder, ignored))
      if (file.path().extension() == ".journal") all.push_back(file.path().string());
  return all;
}

void check_input(const std::vector<NamedOutput>& outputs, const std::string& input) {
  const std::string path = input == "-" ? "/dev/stdin" : input;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return;
  for (const NamedOutput& output : outputs)
    if (is_same_file(output.path, path))
      throw FileClash{fmt::format("{} would overwrite {}, which this command reads. Choose another file", output.option, shown(input == "-" ? output.path : input))};
}

void check_outputs(const std::vector<NamedOutput>& outputs) {
  for (const NamedOutput& one : outputs)
    for (const NamedOutput& other : outputs)
      if (&one != &other && is_same_file(one.path, other.path))
        throw FileClash{fmt::format("{} {} and {} {} name the same file", one.option, shown(one.path), other.option, shown(other.path))};
}

}  // namespace

bool is_same_file(const std::string& a, const std::string& b) {
  std::error_code ignored;
  return std::filesystem::equivalent(a, b, ignored) || real_path(a) == real_path(b);
}

Exit start_guarded(const Arguments& arguments, Exit (*start)(const Arguments&)) {
  const std::vector<NamedOutput> outputs = outputs_of(arguments);
  try {
    check_outputs(outputs);
    for (const std::string& input : named_inputs(arguments)) check_input(outputs, input);
    const ReadWatch watch([&](const std::string& input) {
      check_input(outputs, input);
      arguments.read_paths->insert(input);
    });
    return start(arguments);
  } catch (const FileClash& clash) {
    log_error(clash.what);
    return arguments.command == Command::report || arguments.command == Command::init ? Exit::input_or_output : Exit::usage;
  }
}

}  // namespace nines::scenarios
