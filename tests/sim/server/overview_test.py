"""What the server gives the first screen of "Design": boards, ratings, the verdict's line and distances."""
import json
import random
import subprocess
import unittest

from served import NINES, Server

ETCD, CAMUNDA = "etcd-three-zones", "camunda-three-zones"


def usual_figures(row):
    return [cell["text"] for cell in row["cells"][:4]], row["marks"], row["verdict"], row["ruled_out"]


def ratings_of(design):
    return {one["row"]: (one["tone"], one["words"].replace("\xa0", " ")) for one in design["overview"]["ratings"]}


class Overview(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server("--jobs", "1")
        cls.addClassCleanup(cls.server.stop)

    def design(self, library, **values):
        changes = [{"field": field, "value": str(value)} for field, value in values.items()]
        return self.server.ask("design", library=library, changes=changes)

    def compare(self, designs, shown, pinned=0):
        return self.server.ask("compare", points=[one["point"] for one in designs], shown=shown, pinned=pinned)

    def test_the_points_of_drawn_designs_give_the_rows_of_their_own_boards(self):
        draw = random.Random(3)
        for library in (ETCD, CAMUNDA, "camunda-bare-metal", "camunda-two-regions-failover"):
            shapes = [{draw.choice(["zones", "regions"]): draw.randint(1, 3), "replicas": draw.choice([3, 4, 5])}
                      for _ in range(3 if library in (ETCD, CAMUNDA) else 0)]
            designs = [self.design(library, **shape) for shape in [{}, *shapes]]
            answer = self.compare(designs, shown=0)
            rows = answer["overview"]["board"]["rows"]
            self.assertEqual(len(rows), answer["apart"].count(""))
            for row in rows:
                own = designs[row["point"]]["overview"]["board"]["rows"][0]
                self.assertEqual(usual_figures(row), usual_figures(own), row["name"])

    def test_its_board_is_that_of_the_command_line(self):
        names = ["camunda-single-zone", CAMUNDA]
        command = [NINES, "compare", *names, "--method", "exact", "--format", "json", "--jobs", "1"]
        printed = json.loads(subprocess.run(command, capture_output=True, text=True).stdout)["board"]["rows"]
        own = [self.design(name)["overview"]["board"]["rows"][0] for name in names]
        self.assertEqual([usual_figures(row)[:2] for row in own], [usual_figures(row)[:2] for row in printed])

    def test_figures_are_rated_against_their_targets(self):
        met = self.design(CAMUNDA)
        self.assertEqual({row: rating for row, rating in ratings_of(met).items() if rating[0]},
                         {"availability": ("met", "99.95 % allows 263 min"), "throughput": ("met", "100 needed")})
        self.assertEqual(met["overview"]["verdict"]["count"], "✓ 1 of 1")
        missed = self.design(CAMUNDA, **{"key:expect": "[cost.month <= 500 USD, uptime.all >= 99.9%]"})
        self.assertEqual(ratings_of(missed)["cost"], ("missed", "budget 500"))
        verdict = missed["overview"]["verdict"]
        self.assertEqual((verdict["count"], [one["tone"] for one in verdict["checks"]]), ("✗ 1 of 2", ["missed", "met"]))
        small = self.design(CAMUNDA, load="5000/s")
        self.assertEqual(ratings_of(small)["throughput"][0], "missed")
        self.assertRegex(small["overview"]["verdict"]["count"], "^✗ Cannot work")

    def test_bad_figures_are_marked_without_a_target(self):
        ratings = ratings_of(self.design(CAMUNDA, replicas=2, zones=2, target="none"))
        for row in ("quorum_loss", "tolerates", "without_zone"):
            self.assertEqual(ratings[row][0], "poor", row)
            self.assertTrue(ratings[row][1], row)
        self.assertNotEqual(ratings["throughput"][0], "missed", "it sustains its load while everything runs")
        self.assertEqual([row for row, (tone, _) in ratings_of(self.design(ETCD)).items() if tone], ["throughput"])

    def test_designs_with_another_load_have_no_differences(self):
        designs = [self.design(ETCD), self.design(ETCD, brokers=5), self.design(ETCD, brokers=5, load="900/s")]
        five, loaded = (self.compare(designs, shown) for shown in (1, 2))
        self.assertEqual(five["names"][1], "5 members")
        self.assertEqual([one["mark"] for one in five["overview"]["since_pinned"]["figures"]], ["bad", "", "good", "bad"])
        self.assertRegex(five["overview"]["trades"][0], r"^It costs \d+.USD less\.")
        self.assertIsNone(loaded["overview"]["since_pinned"])

    def test_round_trips_are_those_of_the_scenario(self):
        trips = self.design(ETCD, regions=3, rtt="24ms")["overview"]["round_trips"]
        self.assertEqual([(round(one["seconds"], 6), one["is_assumed"]) for one in trips], [(0.024, False)] * 3)
        guessed = self.design("camunda-bare-metal", regions=2)["overview"]["round_trips"]
        self.assertEqual([one["is_assumed"] for one in guessed], [True])

    def test_the_most_designs_fit_into_one_request(self):
        most = self.server.ask("start")["most_tried"]
        answer = self.compare([self.design("camunda-two-regions-failover")] * most, shown=0)
        self.assertEqual(len(answer["overview"]["board"]["rows"]), most)


if __name__ == "__main__":
    unittest.main()
