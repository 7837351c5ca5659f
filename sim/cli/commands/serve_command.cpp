#include <string>

#include "sim/cli/commands.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/workbench.hpp"
#include "sim/server/http.hpp"

namespace nines::scenarios {

Exit serve_page(const Arguments& typed) {
  Arguments arguments = typed;
  if (arguments.operands.empty()) arguments.operands = {first_example};
  const auto loaded = load(arguments);
  if (!loaded) return loaded.error();
  const serve::Site site = workbench_site(*loaded->source, arguments.threads());

  Exit exit = Exit::fine;
  serve::ServerOptions options;
  if (!arguments.listen.empty()) options.address = arguments.listen == "localhost" ? "127.0.0.1" : arguments.listen;
  options.port = arguments.port;
  options.work_time = arguments.max_time.value_or(options.work_time);
  options.threads = site.jobs;
  options.work = [&](const std::string& name, const std::string& body, serve::Reply& reply) { answer_request(site, name, body, reply); };
  options.on_listening = [&](const std::string& url, bool is_on_loopback) {
    if (!is_on_loopback) log_warning("other machines can reach this server, and the connection is not encrypted. Only the token protects it");
    if (!arguments.quiet) log_plain("Open this address in a browser. Ctrl-C stops the server.\n");
    exit = print(url + '\n');
  };
  options.should_stop = [&] { return exit != Exit::fine || stop_asked(); };
  listen_to_signals();
  if (const auto served = run_server(options); !served) {
    log_errors(served.error());
    return Exit::input_or_output;
  }
  return exit;
}

}  // namespace nines::scenarios
