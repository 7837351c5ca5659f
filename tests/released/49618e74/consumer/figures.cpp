// Prints the main figures of a scenario: ./figures mine.yaml
#include <iostream>

#include "scenarios/api/nines.hpp"

int main(int argc, char** argv) {
  const auto design = nines::api::open(argc > 1 ? argv[1] : "camunda-three-zones");
  const auto answer = design ? nines::api::evaluate(*design) : nines::fail(design.error());
  if (!answer) {
    for (const nines::Error& error : answer.error()) std::cerr << error.what << '\n';
    return 1;
  }
  for (const nines::api::Alarm& alarm : answer->alarms) std::cout << "! " << alarm.text << '\n';
  for (const char* name : {"uptime.all", "quorum_loss.per_year", "throughput.healthy", "cost.month"}) {
    const nines::api::Figure figure = answer->figure(name);
    if (figure.value) std::cout << name << ' ' << *figure.value << ' ' << figure.unit << '\n';
  }
}
