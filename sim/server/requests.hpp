// Answers the requests of the page. README.md lists them.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "sim/run/source/source.hpp"
#include "sim/server/fields.hpp"
#include "sim/server/reply.hpp"
#include "sim/server/whole_pages.hpp"

namespace nines::scenarios::serve {

// What the command line gives to every request.
struct Site {
  Source start;  // The first design, with all files that it names.
  std::string version, build;
  int jobs = 1;

  // The form of the advice: its fields, their first values, and the reader of the filled ones. An error's file is the name of its field, if any.
  std::vector<FormField> advice_fields;
  std::vector<FieldValue> advice_values;
  std::function<Result<AdviceOrder>(std::map<std::string, std::string>)> read_advice;
  // The values of that form from a file of requirements. None if the text is something else.
  std::function<Result<std::map<std::string, std::string>>(const std::string&)> read_requirements;
  std::string usual_example;  // If it is the first design, the page begins by asking what the user wants.
};

void answer_request(const Site& site, const std::string& name, const std::string& body, Reply& reply);

}  // namespace nines::scenarios::serve
