#include "sim/cli/log.hpp"

#include <cstdio>
#include <memory>

#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include "models/base/characters.hpp"
#include "sim/run/progress.hpp"

namespace nines::scenarios {

void start_log(Loudness loudness) {
  auto logger = std::make_shared<spdlog::logger>("nines", std::make_shared<spdlog::sinks::stderr_sink_mt>());
  logger->set_pattern("%n: %l: %v");
  logger->set_level(loudness == Loudness::errors_only ? spdlog::level::err
                    : loudness == Loudness::verbose   ? spdlog::level::debug
                                                      : spdlog::level::info);
  logger->flush_on(spdlog::level::trace);
  spdlog::set_default_logger(std::move(logger));
}

void log_error(const std::string& message) {
  const auto hidden = hide_progress();
  spdlog::error("{}", safe_line(message));
}

void log_errors(const Errors& errors) {
  for (const Error& error : errors) log_error(error.what);
}

void log_warning(const std::string& message) {
  const auto hidden = hide_progress();
  spdlog::warn("{}", safe_line(message));
}

void log_plain(const std::string& text) { log_progress(safe_lines(text)); }

void log_progress(const std::string& text) {
  const auto hidden = hide_progress();
  std::fputs(text.c_str(), stderr);
  std::fflush(stderr);
}

}  // namespace nines::scenarios
