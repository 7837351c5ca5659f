// Prints the drawn scenario with the given number: `draw_scenario 7 > drawn-7.yaml`.
#include <cstdio>
#include <cstdlib>

#include "tests/reference/drawn_scenario.hpp"

int main(int count, char** arguments) {
  if (count != 2) {
    std::fputs("usage: draw_scenario NUMBER\n", stderr);
    return 2;
  }
  std::fputs(nines::reference::drawn_scenario(std::strtoull(arguments[1], nullptr, 10)).c_str(), stdout);
  return 0;
}
