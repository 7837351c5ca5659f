// Writes the summary that GitHub shows for a step of a workflow.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/gate.hpp"

namespace nines::scenarios {

// Appends Markdown to the file that the environment variable GITHUB_STEP_SUMMARY names. The text is cut to the size that GitHub allows. Logs an error
// and returns false if the file cannot be written. Does nothing without the variable.
bool write_summary(const std::string& markdown);

// GitHub and GitLab find a file only by its path from the top of the repository. In their jobs, this gives the gates such paths, whatever the current
// folder is.
std::vector<analysis::Gate> with_workspace_paths(std::vector<analysis::Gate> gates);

}  // namespace nines::scenarios
