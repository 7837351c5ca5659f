"""The board in Python: its DataFrame, its table in a notebook, and both charts as matplotlib renders them."""
import html.parser
import itertools
import json
import os
import pathlib
import pickle
import random
import subprocess
import sys
import tarfile
import tempfile
import unittest
import warnings
from unittest import mock

SOURCE = pathlib.Path(os.environ["NINES_SOURCE_DIR"])
sys.path.insert(0, str(SOURCE / "analysis/python"))
os.environ["MPLBACKEND"] = "agg"
try:
    import matplotlib.pyplot as plt
    import numpy as np
    import pandas as pd
    from matplotlib.collections import PathCollection
    from matplotlib.transforms import Bbox

    import nines
    from nines import labels, scales
except ImportError as missing:
    if missing.name.startswith("nines"):
        raise
    print("skipped:", missing)
    sys.exit(77)

COST, DOWN = "cost.month", "downtime.minutes_per_year"
SEED = int(os.environ.get("NINES_TEST_SEED", "1"))
CLAIMS = {
    "apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": "claims"}, "catalogs": {"prices": "aws"},
    "topology": {"regions": [{"name": "eu-west-1", "zones": ["a", "b", "c"]}],
                 "nodePools": {"brokers": {"zones": "eu-west-1/*", "nodes": 6, "type": "m6i.xlarge", "disk": {"type": "gp3", "size": "128Gi"}}}},
    "cluster": {"profile": "camunda-8.9", "brokers": 6, "partitions": 6, "replication": 3, "load": {"processInstances": "40/s", "tasksPerInstance": 6}},
    "operations": {"backup": {"every": "6h"}},
    "expect": ["uptime.all >= 99.95%", "cost.month <= 2000 USD"],
}
ETCD = {"profile": "etcd-3.5", "brokers": 3, "replication": 3, "load": {"appends": "100/s"}}
SMALL = {
    "apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": "small"}, "catalogs": {"prices": "aws"}, "cluster": ETCD,
    "topology": {"regions": [{"name": "us-east-1", "zones": ["a", "b", "c"]}], "nodePools": {"pool": {"zones": "*/*", "nodes": 3, "type": "m6i.large"}}},
}


def setUpModule():
    global GRID, COMPARED, ADVICE
    folder = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(folder.cleanup)
    os.chdir(folder.name)
    GRID = nines.sweep(CLAIMS, vary={"zones": [1, 2, 3], "brokers": [3, 6], "replicas": [1, 3, 5], "regions": [1, 2, 3]}, out="grid.h5")
    COMPARED = nines.compare("camunda-three-zones", "camunda-single-zone", method="exact")
    ADVICE = nines.advise(region="eu-central-1", load="20/s", uptime="99.9%", machine="m6i.xlarge", out="advice.h5")


def drawn_marks(ax, *kinds):
    return sorted(tuple(point) for one in ax.collections if one.get_gid() in kinds for point in one.get_offsets().tolist())


def lines(ax, kind):
    return [line for line in ax.lines if line.get_gid() == kind]


def shown_labels(ax):
    return [text for text in ax.texts if text.get_visible() and text.get_text()]


def words_in(ax):
    return {" ".join(text.get_text().split()) for text in shown_labels(ax)}


class Page(html.parser.HTMLParser):
    """The tags of a page, and the texts of the cells in each row of its first table."""

    def __init__(self, text):
        super().__init__()
        self.tags, self.rows, self.is_in_cell = set(), [], False
        self.feed(text.partition("<details")[0])

    def handle_starttag(self, tag, attributes):
        self.tags |= {tag, *dict(attributes)}
        if tag == "tr":
            self.rows.append([])
        if tag in ("td", "th"):
            self.rows[-1].append("")
            self.is_in_cell = True

    def handle_endtag(self, tag):
        self.is_in_cell &= tag not in ("td", "th")

    def handle_data(self, data):
        if self.is_in_cell:
            self.rows[-1][-1] += data


class Case(unittest.TestCase):
    def setUp(self):
        warnings.simplefilter("error", UserWarning)
        self.addCleanup(plt.close, "all")

    def assert_readable(self, figure):
        """Each panel has labels. They lie inside it, and touch no mark and no other label."""
        figure.canvas.draw()
        for ax in figure.axes:
            boxes = {text: text.get_window_extent() for text in shown_labels(ax)}
            self.assertTrue(boxes)
            marks = []
            for one in ax.collections:
                if isinstance(one, PathCollection):
                    radius = np.sqrt(one.get_sizes()[0]) / 2 * figure.dpi / 72
                    marks += [Bbox([point - radius, point + radius]) for point in ax.transData.transform(one.get_offsets())]
            for text, box in boxes.items():
                self.assertEqual(box.count_overlaps(marks), 0, text)
                self.assertTrue(ax.bbox.contains(*box.min) and ax.bbox.contains(*box.max), text)
            for one, other in itertools.combinations(boxes, 2):
                self.assertFalse(boxes[one].overlaps(boxes[other]), (one, other))


class Tables(Case):
    def assert_equals_json(self, frame, board):
        self.assertGreater(len(frame), 1)
        self.assertEqual(list(frame.index), [row["label"] for row in board["rows"]])
        for (_, shown), row in zip(frame.iterrows(), board["rows"]):
            for metric in (column["metric"] for column in board["columns"]):
                self.assertEqual((shown[metric], frame.attrs["units"][metric]), (row["metrics"][metric]["value"], row["metrics"][metric]["unit"]))
            self.assertEqual(dict(shown[["node", "zone", "region"]]), {failure: mark["text"] for failure, mark in row["marks"].items()})
            self.assertEqual((shown["standing"], shown["remark"]), (row["standing"], row["remark"]))
            step = row["step"] or {"from": "", "cost": np.nan, "effect": ""}
            np.testing.assert_equal([shown["step." + key] for key in ("from", "cost", "effect")], [step["from"], step["cost"], step["effect"]])

    def test_the_frame_and_the_page_have_the_figures_and_marks_of_the_json(self):
        for result in (GRID, COMPARED, ADVICE):
            with self.subTest(result.title):
                board = result.json["board"]
                self.assert_equals_json(result.board(), board)
                self.assertNotIn("board", result.tables)
                cells = [row[1:] for row in Page(result._repr_html_()).rows[1:] if len(row) > 1 and row[0] != "required"]
                self.assertEqual(cells, [[one["text"] for one in [*row["cells"], *row["marks"].values()]] for row in board["rows"]])

    def test_opened_files_have_the_same_board(self):
        GRID.save("grid.json")
        COMPARED.save("compared.json")
        for result, file in ((GRID, "grid.h5"), (GRID, "grid.json"), (COMPARED, "compared.json"), (ADVICE, "advice.h5")):
            with self.subTest(file):
                opened = nines.open(file)
                pd.testing.assert_frame_equal(opened.board(), result.board())
                self.assertEqual(Page(opened._repr_html_()).rows, Page(result._repr_html_()).rows)
                self.assertEqual(len(opened.plot_board().axes), 3)

    def test_a_batch_stays_a_plain_frame_and_has_its_board(self):
        batch = nines.run(["etcd-three-zones", "camunda-single-zone"], method="exact", out=["batch.json", "batch.h5"])
        self.assert_equals_json(batch.board(), json.loads(pathlib.Path("batch.json").read_text())["board"])
        pd.testing.assert_frame_equal(nines.open("batch.json").board(), batch.board())
        self.assertRaisesRegex(nines.UsageError, "run the batch again", nines.open("batch.h5").board)
        self.assertIs(type(pickle.loads(pickle.dumps(batch))), pd.DataFrame)
        self.assertEqual(batch.attrs, nines.open("batch.h5").attrs)

    def test_prices_in_two_currencies_do_not_share_a_column_or_an_axis(self):
        data = json.loads(json.dumps(COMPARED.json))
        data["board"]["rows"][1]["metrics"][COST]["unit"] = "EUR/month"
        mixed = nines.Comparison(data)
        self.assertEqual(mixed.board()[[COST + ".USD/month", COST + ".EUR/month"]].isna().values.tolist(), [[False, True], [True, False]])
        self.assertRaisesRegex(nines.UsageError, "one currency", mixed.plot_board)

    def test_a_single_run_says_how_to_get_a_board(self):
        run = nines.run(SMALL, method="exact")
        for method in (run.board, run.plot_board):
            self.assertRaisesRegex(nines.UsageError, "use nines.compare", method)

    def test_text_of_users_is_never_markup_or_a_formula(self):
        names = ['"><img src=x>', r"$\nonsense$ & <i>"]
        swept = nines.sweep(SMALL, axes={"size": {"zip": {"cluster.replication": [1, 3]}, "labels": names}}, method="exact")
        page = Page(swept._repr_html_())
        self.assertFalse(page.tags & {"img", "i", "src"})
        self.assertEqual([sum(name in row[0] for row in page.rows if len(row) > 1) for name in names], [1, 1])
        for figure in (swept.plot_board(), swept.plot().figure):
            self.assert_readable(figure)

    def test_every_text_of_a_board_is_escaped(self):
        def marked(value):
            if isinstance(value, dict):
                return {key: marked(one) for key, one in value.items()}
            return list(map(marked, value)) if isinstance(value, list) else '" onclick="x"><img>' if isinstance(value, str) else value

        page = Page(nines.Sweep({**GRID.json, "board": marked(GRID.json["board"])})._repr_html_())
        self.assertEqual(page.tags & {"table", "img", "onclick"}, {"table"})

    def test_a_damaged_board_is_a_damaged_file(self):
        pathlib.Path("damaged.json").write_text(json.dumps(COMPARED.json).replace('"marks"', '"skram"'))
        self.assertRaisesRegex(nines.FileError, "damaged", nines.open, "damaged.json")

    def test_without_the_program_an_opened_file_still_shows_and_plots(self):
        with mock.patch.dict(os.environ, NINES="missing"):
            opened = nines.open("grid.h5")
            self.assertIn("<table", opened._repr_html_())
            self.assert_readable(opened.plot().figure)
            self.assertRaises(nines.ProgramError, opened.board)

    def test_results_of_earlier_releases(self):
        with tarfile.open(SOURCE / "tests/released/267f1922/results.tar.xz") as results:
            results.extractall("old")
        sweep = nines.open("old/sweep.h5")
        printed = subprocess.run([os.environ["NINES"], "report", "old/sweep.h5", "--format=json"], capture_output=True, check=True).stdout
        self.assertEqual(list(sweep.board()[DOWN]), [row["metrics"][DOWN]["value"] for row in json.loads(printed)["board"]["rows"]])
        self.assertRaisesRegex(nines.UsageError, "needs the prices", sweep.plot_board)
        self.assert_readable(nines.open("old/business.h5").plot_board())
        for file in ("old/designs.h5", "old/compared.json"):
            with self.subTest(file), warnings.catch_warnings(action="ignore", category=nines.AlarmWarning):
                result = nines.open(file)
                self.assertRaisesRegex(nines.UsageError, "earlier release.*again", result.board)
                self.assertIn("<pre", result._repr_html_())
                self.assertEqual(result.plot(x=DOWN, y=DOWN).get_ylabel(), DOWN + " (min/year)")


class Charts(Case):
    def test_the_board_charts_show_all_designs_and_keep_unusable_ones_off_the_frontier(self):
        frame, board, figure = GRID.to_dataframe(), GRID.json["board"], GRID.plot_board()
        self.assert_readable(figure)
        for ax, metric in zip(figure.axes, board["plotted"], strict=True):
            def points(rows):
                return sorted(zip(rows[COST], rows[metric]))

            unusable = frame[frame.design_verdict.isin(["unsupported", "cannot_work"])]
            self.assertEqual(drawn_marks(ax, "cannot work or not supported"), points(unusable))
            self.assertEqual(drawn_marks(ax, "shortlist"), points(frame[frame.shortlist]))
            self.assertEqual(drawn_marks(ax, "misses a requirement", "not on the shortlist"), points(frame[~frame.shortlist].drop(unusable.index)))
            self.assertLess(max(one.get_alpha() for one in ax.collections if one.get_gid() == "cannot work or not supported"), 0.5)
            frontier, = lines(ax, "frontier")
            for cost, value in frontier.get_xydata():
                affordable = frame[metric][frame.shortlist & (frame[COST] <= cost)]
                self.assertEqual(value, affordable.max() if metric == "throughput.healthy" else affordable.min())
            named = [row for row in board["rows"] if row["standing"]]
            self.assertEqual((len(named), len(drawn_marks(ax, "named"))), (2, 2))
            self.assertLessEqual({f"{row['standing']}: {row['label']}" for row in named}, words_in(ax))
        budget, allowed = lines(figure.axes[0], "target")
        self.assertEqual((budget.get_xdata()[0], round(allowed.get_ydata()[0])), (2000, 263))

    def test_each_value_of_the_main_axis_has_its_own_colour_and_shape(self):
        board = GRID.json["board"]
        marks = [one for one in GRID.plot_board().axes[0].collections if one.get_gid() != "named"]
        colours = [tuple((one.get_facecolor() if len(one.get_facecolor()) else one.get_edgecolor())[0][:3]) for one in marks]
        shapes = [one.get_paths()[0].vertices.tobytes() for one in marks]
        values = GRID[board["axes"][board["main_axis"]]].nunique()
        self.assertEqual([len(set(some)) for some in (colours, shapes, zip(colours, shapes))], [values] * 3)

    def test_an_uptime_has_an_axis_in_nines_a_target_a_frontier_and_the_best_design(self):
        frame, ax = GRID.to_dataframe(), nines.open("grid.h5").plot(x=COST, y="uptime.all")
        self.assert_readable(ax.figure)
        self.assertEqual(sum("zones" in words for words in words_in(ax)), frame.shortlist.sum())
        self.assertLessEqual({"99.9 %", "99.99 %"}, {tick.get_text() for tick in ax.get_yticklabels()})
        np.testing.assert_allclose(np.diff(ax.transData.transform([(0, 0.99), (0, 0.999), (0, 0.9999)])[:, 1], n=2), 0, atol=1e-6)
        self.assertAlmostEqual(lines(ax, "target")[1].get_ydata()[0], 0.9995)
        self.assertEqual(drawn_marks(ax, "named"), list(zip(frame[COST][frame.best], frame["uptime.all"][frame.best])))
        self.assertEqual(lines(ax, "frontier")[0].get_ydata()[-1], frame["uptime.all"][frame.shortlist].max())

    def test_an_axis_in_nines_has_room_and_ticks_for_any_uptimes(self):
        for uptimes in ([1.0], [0.999, 1.0], [0.0, 0.9999999], [0.99988, 0.99989], [0.5]):
            with self.subTest(uptimes):
                ax = plt.subplots()[1]
                scales.choose(ax, "y", "uptime.all", pd.Series(uptimes))
                heights = (ax.transScale + ax.transLimits).transform([(0, uptime) for uptime in uptimes])[:, 1]
                self.assertTrue(((0.05 < heights) & (heights < 0.95)).all(), heights)
                self.assertTrue(len(ax.get_yticks()) > 0 and all(0 <= tick <= 1 for tick in ax.get_yticks()))

    def test_labels_of_drawn_sweeps_do_not_overlap(self):
        draw = random.Random(SEED)
        choices = {"members": [1, 3, 5], "zones": [1, 2, 3], "machine": ["m6i.large", "m6i.xlarge", "c6i.large"], "load": ["50/s", "500/s", "5000/s"]}
        for _ in range(5):
            vary = {name: draw.sample(choices[name], draw.randint(2, 3)) for name in draw.sample(sorted(choices), 2)}
            with self.subTest(vary):
                swept = nines.sweep(SMALL, vary=vary, expect="uptime.all >= 99.95%", method="exact")
                self.assert_readable(swept.plot_board())
                self.assert_readable(swept.plot(y=draw.choice(["uptime.all", DOWN, "throughput.healthy"])).figure)

    def test_a_comparison_and_an_advice_label_each_row(self):
        for result in (COMPARED, ADVICE):
            figure = result.plot_board()
            self.assert_readable(figure)
            for row in result.json["board"]["rows"]:
                self.assertIn(f"{row['standing']}: {row['label']}".removeprefix(": "), words_in(figure.axes[0]))
        self.assertEqual(drawn_marks(COMPARED.plot(), "named"), [(COMPARED[COST][1], COMPARED[DOWN][1])])

    def test_with_two_clusters_the_charts_show_the_one_of_the_board(self):
        scenario = {key: value for key, value in SMALL.items() if key != "cluster"} | {"clusters": {"one": ETCD, "two": ETCD}}
        swept = nines.sweep(scenario, axes={"clusters.two.replication": [1, 3]}, method="exact")
        marks = drawn_marks(swept.plot_board().axes[0], "shortlist", "not on the shortlist")
        self.assertEqual(marks, sorted(zip(swept[COST], swept["two." + DOWN])))

    def test_labels_stay_apart_in_the_axes_of_a_user_who_resizes_them(self):
        figure, ax = plt.subplots()
        self.assertIs(GRID.plot(y="uptime.all", ax=ax), ax)
        self.assert_readable(figure)
        figure.set(size_inches=(5, 4), dpi=200)
        self.assert_readable(figure)

    def test_a_label_without_room_is_hidden_and_a_named_design_comes_first(self):
        figure, ax = plt.subplots(figsize=(3, 2))
        ax.scatter([0], [0])
        labels.write(ax, [labels.Label(f"design number {number}", 0, 0, number == 39) for number in range(40)])
        self.assert_readable(figure)
        self.assertIn("design number 39", words_in(ax))
        self.assertLess(len(words_in(ax)), 40)


if __name__ == "__main__":
    unittest.main()
