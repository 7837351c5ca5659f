// Textbook queues: what waiting costs, in closed form. Rates are per second, times are seconds; a load of 1 or more waits for ever (infinity).
#pragma once

namespace nines::analysis {

// One server, any service with these moments (Pollaczek and Khinchine): mean time before service begins; its variance (Takacs) needs the third.
double mg1_wait_s(double rate, double mean_s, double square_s2);
double mg1_wait_variance_s2(double rate, double mean_s, double square_s2, double cube_s3);

// Several servers, exponential service. `load` = rate x service, below `servers`. The probability of having to wait.
double erlang_c(double servers, double load);

}  // namespace nines::analysis
