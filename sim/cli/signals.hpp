// Handles Ctrl-C, and detects terminals.
#pragma once

namespace nines::scenarios {

// After this call, the first Ctrl-C only makes stop_asked() true, so that a command can print what it knows. The second one ends the process.
void listen_to_signals();
bool stop_asked();

bool is_terminal(int descriptor);  // False for a "dumb" terminal, which cannot move its cursor.

}  // namespace nines::scenarios
