// One function for each command. It gets checked arguments and returns the exit code.
#pragma once

#include <optional>
#include <string>

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/cli/version.hpp"

namespace nines::scenarios {

Exit run_scenario(const Arguments& arguments);
Exit incident(const Arguments& arguments);
Exit replay(const Arguments& arguments);
Exit explain(const Arguments& arguments);
Exit cost(const Arguments& arguments);
Exit compare(const Arguments& arguments);
Exit sweep(const Arguments& arguments);
Exit advise(const Arguments& arguments);
Exit merge(const Arguments& arguments);
Exit report(const Arguments& arguments);
Exit serve_page(const Arguments& arguments);
Exit submit(const Arguments& arguments);
Exit import_deployment(const Arguments& arguments);
Exit fuzz(const Arguments& arguments);
Exit fit(const Arguments& arguments);
Exit validate(const Arguments& arguments);
Exit list(const Arguments& arguments);
Exit init(const Arguments& arguments);
Exit schema(const Arguments& arguments);
Exit completion(const Arguments& arguments);
Exit manual(const Arguments& arguments);
Exit version(const Arguments& arguments);
Exit help(const Arguments& arguments);

// The command with this name. If there is none, an error is logged.
std::optional<Command> command_called(const std::string& name);

// Writes text to standard output. If that fails, an error is logged.
Exit print(const std::string& text);
Exit print_annotations(const std::string& text);  // The same for --format github, whose lines begin with "::".

}  // namespace nines::scenarios
