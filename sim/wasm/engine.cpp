// The entry point of the WebAssembly program in nines.html. worker.js calls it for each request of the page.
#include <string>

#include "sim/cli/workbench.hpp"

extern "C" void nines_send(const char* line);  // Defined in imports.js.

namespace nines::scenarios {
namespace {

class PostedReply final : public serve::Reply {
 public:
  void send(const std::string& line, serve::Status /*status*/) override { nines_send(line.c_str()); }
};

}  // namespace

extern "C" void nines_answer(const char* name, const char* body) {
  static const serve::Site site = workbench_site(Source::open(first_example).value(), 1);
  PostedReply reply;
  answer_request(site, name, body, reply);
}

}  // namespace nines::scenarios
