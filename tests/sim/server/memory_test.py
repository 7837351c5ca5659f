"""The memory of `nines serve` stays within the bound that its manual states."""
import concurrent.futures
import os
import unittest

from guards_test import QUICK, Guarded, rest_of
from served import comes_true

STATED_MIB = 128
PAIRS = 500 if "NINES_WHOLE_SAMPLES" in os.environ else 100


class Memory(Guarded):
    def test_it_stays_within_its_bound_after_many_requests_of_which_half_are_cancelled(self):
        self.answers()
        before, descriptors = self.server.memory_mib("VmRSS"), self.server.descriptors()
        padding = "#" * 9000 + "\n"

        def pair(number):
            with self.server.begin("design", padding=padding * (number % 100), library="etcd-five-nodes") as cancelled:
                if number % 10 == 0:
                    cancelled.recv(1)  # The solver has begun.
            return self.server.ask("design", text=padding * (number % 10) + QUICK)["id"]

        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            self.assertEqual(len(set(pool.map(pair, range(PAIRS)))), 1)
        self.assertTrue(comes_true(lambda: not self.server.workers() and self.server.descriptors() <= descriptors))
        after, peak = self.server.memory_mib("VmRSS"), self.server.memory_mib("VmHWM")
        print(f"memory: {before:.0f} MiB before, {after:.0f} MiB after, {peak:.0f} MiB at most")
        self.assertLess(peak, STATED_MIB)
        self.assertLess(after, before + 16)

    def test_it_stays_within_its_bound_if_all_connections_send_the_largest_body(self):
        connections = [self.server.connect() for _ in range(64)]
        for one in connections:
            one.sendall(self.server.head("start", 1 << 20) + b" " * ((1 << 20) - 2))
        for one in connections:
            one.sendall(b"{}")
        self.assertEqual({rest_of(one)[:15] for one in connections}, {"HTTP/1.1 200 OK"})
        self.assertLess(self.server.memory_mib("VmHWM"), STATED_MIB)


if __name__ == "__main__":
    unittest.main()
