#include "sim/commands/advise/advise.hpp"

#include <atomic>
#include <memory>
#include <utility>

#include "scenarios/reader/schema/rewrite.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/advice_answer.hpp"
#include "sim/commands/advise/reading.hpp"

namespace nines::scenarios {

Result<void> start_from(const Source& source, Needs& needs) {
  const Inputs& inputs = source.inputs();
  const auto text = rewritten(inputs.scenario.text, inputs.scenario.name, source.settings(), "", inputs.basis.get(), &source.catalogs());
  if (!text) return fail(text.error());
  auto started = start_from(source.scenario(), *text, needs);
  if (started) needs.start->trace = inputs.trace;
  return started;
}

Result<Advised> advice_for(const AdviceRequest& request) {
  Needs needs = request.needs;
  if (request.start)
    if (auto started = start_from(*request.start, needs); !started) return fail(std::move(started.error()));
  // An evaluation that was cut short must end the search, even if the caller's function returns true only once.
  const auto interrupted = [ask = request.interrupted, seen = std::make_shared<std::atomic<bool>>(false)] {
    if (ask && ask()) *seen = true;
    return seen->load();
  };
  try {
    const auto adviser =
        Adviser::of(needs, request.start ? request.start->catalogs() : embedded_catalogs(), {.jobs = request.jobs, .interrupted = interrupted});
    if (!adviser) return fail(adviser.error());
    const Advice advice = (*adviser)->advise();
    if (interrupted()) throw SearchInterrupted{};
    if (!advice.choice) return fail(Place{}, "no single cluster sustains this load. Split it across several clusters");
    return Advised{.scenario = advice.scenario, .fits = advice.fits, .book = book_of(advice)};
  } catch (const SearchInterrupted&) {
    return fail(Place{}, "the search was interrupted");
  }
}

}  // namespace nines::scenarios
