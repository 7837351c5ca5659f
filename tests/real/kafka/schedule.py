"""Draws a schedule from a seed. It is a list of episodes, and each episode begins in a healthy cluster."""
import dataclasses
import random
from collections.abc import Sequence

from tests.real.harness.cluster import ZONES
from tests.real.harness.scenario import Fault
from tests.real.kafka.cluster import IMBALANCE_CHECK_S, Layout

Range = tuple[float, float]

# Durations in seconds. A broker's session lasts 9 s, and begins again when the active controller changes.
AT_ONCE, BRIEF, SHORT, LONG, LONGER = (0, 0), (0.3, 2), (3, 6), (11, 14), (14, 17)
SOON, FENCED = (0.5, 2), (10.5, 12)
QUIET = (IMBALANCE_CHECK_S + 0.5, IMBALANCE_CHECK_S + 2.5)  # The preferred leaders return. The range is one heartbeat wide.

# The faults of each case: delay from the start of the episode, effect, role and duration. See places() for the roles.
CASES: dict[str, list[tuple[Range, str, str, Range]]] = {
    "kill": [(AT_ONCE, "stop", "broker", LONG)],
    "kill-active": [(AT_ONCE, "stop", "active", LONGER)],
    "restart": [(AT_ONCE, "stop", "broker", BRIEF)],
    "restart-active": [(AT_ONCE, "stop", "active", BRIEF)],
    "short-pause": [(AT_ONCE, "pause", "broker", SHORT)],
    "short-pause-active": [(AT_ONCE, "pause", "active", SHORT)],
    "long-pause": [(AT_ONCE, "pause", "broker", LONG)],
    "long-pause-active": [(AT_ONCE, "pause", "active", LONGER)],
    "orderly": [(AT_ONCE, "planned-stop", "broker", SHORT)],
    "orderly-active": [(AT_ONCE, "planned-stop", "active", SHORT)],
    "zone": [(AT_ONCE, "stop", "zone", LONG)],
    "zone-active": [(AT_ONCE, "stop", "active-zone", LONGER)],
    "no-quorum": [(AT_ONCE, "stop", "active", LONG), (SOON, "stop", "standby", LONG)],
    "no-quorum-paused": [(AT_ONCE, "pause", "standby", LONG), (SOON, "pause", "other-standby", LONG)],
    "no-quorum-kill": [(AT_ONCE, "stop", "active", LONG), (AT_ONCE, "stop", "standby", LONG), (SOON, "stop", "other-broker", (24, 28))],
    "no-quorum-orderly": [(AT_ONCE, "stop", "active", LONG), (AT_ONCE, "stop", "standby", LONG), (SHORT, "planned-stop", "other-broker", (18, 22))],
    "two-brokers": [(AT_ONCE, "stop", "broker", LONG), (SOON, "stop", "other-broker", LONGER)],
    "two-brokers-in-turn": [(AT_ONCE, "stop", "broker", (22, 25)), (FENCED, "stop", "other-broker", LONGER)],
    "orderly-at-minimum": [(AT_ONCE, "stop", "broker", (16, 19)), (FENCED, "planned-stop", "other-broker", (6, 9))],
    "two-orderly": [(AT_ONCE, "planned-stop", "broker", (6, 9)), (SOON, "planned-stop", "other-broker", (6, 9))],
    "silent-leader": [(AT_ONCE, "pause", "broker", (40, 42))],
    "lagging-follower": [(AT_ONCE, "lag", "broker", (48, 50))],
}
# A schedule shuffles this deck of 35 faults again and again. The two slowest cases are played only on request.
DECK = [case for case in CASES if case not in ("silent-leader", "lagging-follower")] + ["kill", "restart", "long-pause", "orderly", "kill-active"]


@dataclasses.dataclass(frozen=True)
class Episode:
    quiet_s: float  # The time between the return of the last replica to the ISR and this episode.
    order: Sequence[int]  # The zones in a drawn order. It decides which node gets a role.
    faults: Sequence[Fault]  # Times count from the start of the episode. A place is a role, and the comment is the case.

    def placed(self, layout: Layout, active: int) -> list[Fault]:
        found = places(layout, active, self.order)
        return [dataclasses.replace(fault, place=found[fault.place]) for fault in self.faults]


def places(layout: Layout, active: int, order: Sequence[int]) -> dict[str, str]:
    """The place of each role. Only `active` and `active-zone` hit the active controller.

    On combined nodes, `broker` is `standby`, and `other-broker` is `other-standby`.
    """
    brokers, standbys = ([nodes[zone] for zone in order if nodes[zone] != active] for nodes in (layout.brokers, layout.controllers))
    nodes = {"active": active, "standby": standbys[0], "other-standby": standbys[1], "broker": brokers[0], "other-broker": brokers[1]}
    zones = {role: f"lab/{ZONES[node % len(ZONES)]}" for role, node in [("zone", standbys[0]), ("active-zone", active)]}
    return zones | {role: f"{'broker' if node in layout.brokers else 'controller'}-{node}" for role, node in nodes.items()}


def draw(seed: int, count: int, deck: Sequence[str] = DECK) -> list[Episode]:
    """Episodes with `count` faults in all. The last one may lack its later faults."""
    chance = random.Random(seed)
    episodes: list[Episode] = []
    cases: list[str] = []
    while count > 0:
        cases = cases or chance.sample(deck, len(deck))
        case = cases.pop()
        faults = [Fault(chance.uniform(*delay), effect, role, chance.uniform(*duration), case) for delay, effect, role, duration in CASES[case]]
        episodes.append(Episode(chance.uniform(*QUIET), chance.sample(range(len(ZONES)), len(ZONES)), faults[:count]))
        count -= len(faults)
    return episodes
