"""The Python package with the program: commands, options, errors, alarms, progress, interrupts, and the files of all releases."""
import contextlib
import datetime
import io
import json
import os
import pathlib
import re
import signal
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
    import matplotlib  # noqa: F401
    import netCDF4
    import numpy as np
    import pandas as pd
    import xarray

    import nines
except ImportError as missing:
    if missing.name.startswith("nines"):
        raise
    print("skipped:", missing)
    sys.exit(77)

DOWN = "downtime.minutes_per_year"
LOSSES = "quorum_loss.cluster.per_year"  # Every command solves it exactly.
SMALL = {
    "apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": "small", "question": "Is <b>this</b> enough, Zoë?"},
    "catalogs": {"faults": "none", "prices": "aws"},
    "topology": {"regions": [{"name": "us-east-1", "zones": ["a", "b", "c"]}],
                 "nodePools": {"pool": {"zones": "us-east-1/*", "nodes": 3, "type": "m6i.xlarge"}}},
    "cluster": {"profile": "zeebe-8.9", "brokers": 3, "partitions": 1, "replication": 3, "load": {"processInstances": "1/s"}},
    "faults": {"crash": {"scope": "node", "effect": "stop", "rate": "3/year", "duration": "1h"}},
    "simulation": {"years": 1, "replications": 4},
    "expect": ["uptime.all >= 99.99%"],
}
OVERLOAD = {"cluster.load.processInstances": "5000/s"}
AXES = {
    "brokers": {"zip": {"cluster.brokers": [1, 3], "topology.nodePools.pool.nodes": [1, 3]}, "labels": [1, 3]},
    "cluster.replication": np.array([1, 3]),
    "faults.crash.rate": ("3/year", "6/year"),
}


def program(*words):
    return subprocess.run([os.environ["NINES"], *words], capture_output=True, text=True).stdout


def setUpModule():
    global RUN, SWEEP, TEMPORARY
    folder = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(folder.cleanup)
    os.chdir(folder.name)
    TEMPORARY = pathlib.Path("temporary").resolve()
    TEMPORARY.mkdir()
    tempfile.tempdir = str(TEMPORARY)
    pathlib.Path("small.yaml").write_text(json.dumps(SMALL, indent=1))
    RUN = nines.run(SMALL)
    SWEEP = nines.sweep("small.yaml", axes=AXES, where="cluster.replication <= cluster.brokers", method="exact")


class Case(unittest.TestCase):
    def setUp(self):
        warnings.simplefilter("error", nines.NinesWarning)

    def tearDown(self):
        self.assertEqual(list(TEMPORARY.iterdir()), [], "no temporary file is left")
        self.assertRaises(ChildProcessError, os.waitpid, -1, os.WNOHANG)


class Commands(Case):
    def test_a_run_has_the_figures_of_the_program(self):
        printed = json.loads(program("run", "small.yaml", "--format", "json"))["metrics"]
        self.assertEqual({name: (one.value, one.low, one.high, one.unit) for name, one in RUN.items()},
                         {name: (one["value"], one["low"], one["high"], one["unit"]) for name, one in printed.items()})
        self.assertEqual(dict(nines.run(pathlib.Path("small.yaml"))), dict(RUN))
        self.assertEqual((RUN.verdict, RUN.exit_code, RUN.alarms, RUN["cost.month"].interval), ("passed", 0, [], "exact"))
        self.assertEqual(RUN.to_dataframe().value[DOWN], RUN[DOWN].value)
        self.assertRaisesRegex(KeyError, "did you mean uptime.all", RUN.__getitem__, "uptime.al")

    def test_events_have_words_for_codes(self):
        outages = RUN.events("outages")
        self.assertEqual((set(outages["mode"]), outages.attrs["units"]["end"]), ({"crash"}, "s"))
        self.assertIn("election", set(outages.phase))
        self.assertAlmostEqual((outages.end - outages.start).sum(), float(RUN.to_xarray().partition_downtime_s.sum()), places=5)
        self.assertEqual(len(RUN.events("data_losses")), 0)

    def test_a_failed_expectation_is_data(self):
        run = nines.run("small.yaml", set={"expect": ["cost.month <= 1 USD"], "cluster.partitions": np.int64(2)}, replications=2,
                        max_time=datetime.timedelta(minutes=1))
        self.assertEqual((run.verdict, run.exit_code, [one.text for one in run.expectations]), ("failed", 4, ["cost.month <= 1 USD"]))
        self.assertEqual(dict(run.to_xarray().sizes)["partition"], 2)

    def test_an_alarm_is_data_and_visible(self):
        with self.assertWarns(nines.AlarmWarning) as caught:
            run = nines.run(SMALL, set=OVERLOAD, out="overloaded.h5")
        self.assertEqual(caught.filename, __file__)
        with self.assertWarns(nines.AlarmWarning):
            opened = nines.open("overloaded.h5")
        self.assertEqual(opened.alarms, run.alarms)
        for shown in (repr(run), run._repr_html_(), repr(opened), opened._repr_html_()):
            self.assertIn(run.alarms[0].text[:20], shown)

    def test_a_warning_of_the_program_is_a_python_warning(self):
        with self.assertWarnsRegex(nines.NinesWarning, "cluster.brokers"):
            nines.run(SMALL, set={"cluster.brokers": 4, "cluster.replication": 4}, replications=1)

    def test_compares_dicts_and_runs(self):
        single = {**SMALL, "metadata": {"name": "single"}, "cluster": {**SMALL["cluster"], "replication": 1}}
        compared = nines.compare(RUN, single, gate=True, fail_on=[DOWN, "cost.month"], tolerance={"cost.month": "5%"})
        self.assertEqual((compared.verdict, compared.exit_code), ("failed", 5))
        self.assertEqual(list(compared["design"]), ["small", "single"])
        self.assertEqual(compared[DOWN][0], RUN[DOWN].value)
        self.assertEqual(compared.table("differences").set_index("metric").verdict[DOWN], "worse")
        self.assertNotIn(str(TEMPORARY), repr(compared) + json.dumps(compared.json))
        compared.save("compared.json")
        self.assertEqual(nines.open("compared.json").verdict, "failed")
        self.assertEqual(list(compared["design_verdict"]), ["met", "missed"])

    def test_the_trace_of_a_dict_lies_in_the_current_folder(self):
        pathlib.Path("log.csv").write_text("start,end,element\n3600,7200,pool-0\n40000000,40000060,pool-1\n")
        traced = {**SMALL, "faults": {"trace": "log.csv"}, "simulation": {"years": 1, "replications": 1}}
        with warnings.catch_warnings(action="ignore"):
            self.assertEqual(nines.compare(traced, traced)["downtime.p50"][1], nines.run(traced)["downtime.p50"].value)

    def test_the_timeline_of_an_incident_is_the_same_in_both_files(self):
        played = nines.incident(SMALL, length="30s")
        played.save("incident.json")
        of_hdf5, of_json = played.to_dataframe(), nines.open("incident.json").to_dataframe()
        self.assertGreater(of_hdf5.completed.sum(), 0)
        pd.testing.assert_frame_equal(of_hdf5[of_json.columns], of_json, check_dtype=False)

    def test_an_advice_names_its_design_and_writes_no_file_unasked(self):
        before = set(os.listdir())
        advice = nines.advise(SMALL, uptime="99.9%", machine="m6i.xlarge", only={"brokers": 3, "partitions": 1, "copies": 3, "zones": 3})
        self.assertEqual(set(os.listdir()), before)
        self.assertEqual((advice.verdict, advice.design.verdict, advice.design["cluster.brokers"]), ("passed", "passed", 3))
        self.assertAlmostEqual(advice.design["cost.month"], advice.table("design").cost[0])
        advice.save("advice.json")
        self.assertAlmostEqual(nines.open("advice.json").design["cost.month"], advice.design["cost.month"])
        frame = advice.to_dataframe()
        self.assertEqual((list(frame.index[frame.best]), advice.design.design_verdict, advice.design.frontier), ([advice.design.name], "met", True))
        self.assertEqual(list(frame.design_verdict == "missed"), list(frame.verdict == "failed"))
        self.assertAlmostEqual(nines.run(advice, method="exact")["cost.month"].value, advice.design["cost.month"])
        self.assertNotIn("advice.yaml", repr(advice))

    def test_explain_and_cost_have_their_tables_and_formats(self):
        why, bill = nines.explain(RUN), nines.cost(SMALL)
        self.assertEqual(list(why.to_dataframe()["mode"])[0], "crash")
        self.assertAlmostEqual(bill.to_dataframe().amount.sum(), RUN["cost.month"].value)
        self.assertEqual(repr(bill).splitlines()[:3], program("cost", "small.yaml").splitlines()[:3])
        why.save("cluster.mmd")
        self.assertEqual(pathlib.Path("cluster.mmd").read_text(), program("explain", "small.yaml", "--format", "mermaid"))
        for result in (why, bill):
            result.save("other.json")
            self.assertIs(type(nines.open("other.json")), type(result))
            self.assertIn("<pre", result._repr_html_())


class DesignsAsInput(Case):
    def test_a_sweep_stands_for_its_best_design(self):
        best = SWEEP.to_dataframe().query("best").iloc[0]
        run = nines.run(SWEEP, method="exact")
        self.assertEqual((run[LOSSES].value, run["cost.month"].value), (best[LOSSES], best["cost.month"]))
        self.assertEqual(list(nines.sweep(SWEEP, axes={"cluster.partitions": [1, 2]}, method="exact")[LOSSES])[0], best[LOSSES])

    def test_any_row_is_a_scenario(self):
        frame = SWEEP.to_dataframe()  # `where` left points out, so rows and points have other numbers.
        compared = nines.compare(SWEEP.scenario(3), SWEEP.scenario(frame.loc[5]), method="exact")
        self.assertEqual(list(compared[LOSSES]), list(frame[LOSSES][[3, 5]]))
        self.assertAlmostEqual(nines.cost(SWEEP.scenario(2)).to_dataframe().amount.sum(), frame["cost.month"][2])
        played = nines.incident(SWEEP.scenario(2), fault="crash", for_="5s", length="80s")
        self.assertIn("replication: 1", played.attrs["scenario_text"])
        compared.save("paper.html")
        self.assertNotIn(str(TEMPORARY), pathlib.Path("paper.html").read_text())

    def test_a_design_of_short_names_has_all_its_values(self):
        sizes = nines.sweep("etcd-three-zones", vary={"members": range(3, 6, 2)}, rtt="2ms", expect="cost.month >= 600 USD")
        self.assertEqual((list(sizes["members"]), list(sizes["best"])), ([3, 5], [False, True]))
        self.assertAlmostEqual(nines.cost(sizes).to_dataframe().amount.sum(), sizes["cost.month"][1])
        self.assertGreater(sizes["cost.month"][1], sizes["cost.month"][0])

    def test_a_design_keeps_a_trace_whose_file_is_gone(self):
        trace = pathlib.Path("gone.csv")
        trace.write_text("start,end,element\n3600,7200,pool-0\n40000000,40000060,pool-1\n")
        with warnings.catch_warnings(action="ignore"):
            traced = nines.sweep({**SMALL, "faults": {"trace": "gone.csv"}}, axes={"cluster.replication": [1, 3]}, replications=1)
            trace.unlink()
            self.assertEqual(nines.run(traced.scenario(0))[DOWN].value, traced[DOWN][0])


class Sweeps(Case):
    def test_one_row_for_each_design_and_numbers_are_numbers(self):
        frame = SWEEP.to_dataframe()
        self.assertEqual(list(frame.columns[:8]), ["brokers", "cluster.brokers", "topology.nodePools.pool.nodes", "cluster.replication",
                                                   "faults.crash.rate", "faults.crash.rate.label", "verdict", "alarms"])
        self.assertEqual(list(zip(frame.brokers, frame["cluster.replication"])), [(1, 1)] * 2 + [(3, 1)] * 2 + [(3, 3)] * 2)
        self.assertEqual(list(frame.select_dtypes(object)), ["faults.crash.rate.label", "verdict", "alarms", "design_verdict"])
        self.assertFalse(frame.isna().all().any())
        self.assertEqual(list(frame.verdict), ["failed"] * 4 + ["passed"] * 2)
        self.assertEqual((SWEEP.verdict, len(SWEEP), SWEEP.units["faults.crash.rate"], SWEEP.units[DOWN]), ("failed", 6, "1/s", "min/year"))
        np.testing.assert_allclose(frame["faults.crash.rate"] * 365.25 * 86400, [3, 6] * 3)
        self.assertIn("client.us-east-1/a.uptime", nines.sweep(SMALL, axes={"cluster.partitions": range(1, 3)}).to_dataframe())

    def test_verdict_frontier_and_best_are_those_of_the_program(self):
        frame = SWEEP.to_dataframe()
        self.assertEqual(list(frame.design_verdict), ["missed"] * 4 + ["met"] * 2)
        self.assertEqual(sorted(frame[DOWN][frame.frontier]), sorted(SWEEP.table("frontier").downtime))
        SWEEP.save("ranked.h5")
        recomputed = pd.DataFrame(json.loads(program("report", "ranked.h5", "--format", "json"))["designs"])
        self.assertEqual(recomputed[["verdict", "frontier", "best"]].values.tolist(), frame[["design_verdict", "frontier", "best"]].values.tolist())
        self.assertEqual(xarray.load_dataset("ranked.h5")["design.best"].sum(), frame.best.sum())

    def test_rows_equal_the_cells_of_the_file(self):
        SWEEP.save("sweep.h5")
        frame = nines.open("sweep.h5").to_dataframe(intervals=True)
        self.assertFalse(frame.isna().all().any())
        for file in (xarray.load_dataset("sweep.h5"), SWEEP.to_xarray()):
            for _, row in frame.iterrows():
                cell = file.sel({"brokers": str(row.brokers), **row[["cluster.replication", "faults.crash.rate"]]})
                for column in (DOWN, DOWN + ".low", DOWN + ".high", "cost.month"):
                    self.assertEqual(row[column], cell[column])

    def test_only_quantities_lose_their_quotes(self):
        texts = ["3", "8.10", "1e3", "0x", "off", "1h: a", 'a": "1h', "# 1h"]
        written = nines.arguments.document({"1h": "1.5h", "list": ["3/year", "99.9%", "5 USD"], "texts": texts})
        self.assertEqual(re.sub(r"\n *", "", written), '{"1h": 1.5h,"list": [3/year,99.9%,5 USD],"texts": [' + ",".join(map(json.dumps, texts)) + "]}")

    def test_labels_that_would_become_equal_stay_texts(self):
        frame = nines.sweep(SMALL, axes={"release": {"zip": {"cluster.partitions": [1, 2]}, "labels": ["8.1", "8.10"]}}).to_dataframe()
        self.assertEqual(list(frame.release), ["8.1", "8.10"])

    def test_a_design_with_only_an_alarm_stays_a_row(self):
        nines.sweep(SMALL, axes={"cluster.load.processInstances": ["1/s", "500/s"]}, method="exact", out="alarmed.h5")
        dataset = xarray.load_dataset("alarmed.h5")
        for variable in dataset.data_vars.values():
            if variable.dtype.kind == "f":
                variable[1] = np.nan
        dataset.to_netcdf("emptied.h5")
        alarmed, emptied = nines.open("alarmed.h5"), nines.open("emptied.h5")
        self.assertEqual([(alarm.kind, alarm.design) for alarm in alarmed.alarms], [("too_small", "cluster.load.processInstances=500/s")])
        self.assertIn("Alarm too_small", repr(alarmed))
        self.assertEqual((list(alarmed["design_verdict"]), list(alarmed["best"])), (["met", "cannot_work"], [True, False]))
        self.assertEqual((list(emptied["alarms"]), list(emptied[DOWN].isna())), (["none", "too_small"], [False, True]))
        self.assertIn("with an alarm: 1", alarmed.plot().figure.axes[-1].get_legend_handles_labels()[1])
        self.assertIn("not drawn, no value: 1", emptied.plot().figure.axes[-1].get_legend_handles_labels()[1])

    def test_the_plot_has_units_and_verdicts(self):
        axes = SWEEP.plot(x="cost.month", y=DOWN)
        self.assertEqual((axes.get_xlabel(), axes.get_ylabel()), ("cost.month (USD/month)", DOWN + " (min/year)"))
        drawn = dict(zip(*reversed(axes.get_legend_handles_labels())))
        np.testing.assert_array_equal(drawn["met: 1"].get_offsets(), SWEEP.to_dataframe()[["cost.month", DOWN]][4:5])
        self.assertEqual(len(drawn["not met: 2"].get_offsets()), 2)
        self.assertEqual([panel.get_title() for panel in axes.figure.axes], ["rate 3/year", "rate 6/year"])
        axes.figure.savefig(io.BytesIO())
        by_rate = SWEEP.plot(x="faults.crash.rate", y="verdict")
        self.assertEqual((by_rate.get_xlabel(), set(by_rate.collections[0].get_offsets()[:, 0])), ("faults.crash.rate (1/year)", {3, 6}))

    def test_the_json_of_a_sweep_says_that_it_lacks_designs(self):
        SWEEP.save("sweep.json")
        with self.assertWarnsRegex(nines.NinesWarning, "only the designs that the result names"):
            nines.open("sweep.json").to_dataframe()

    def test_html_is_escaped(self):
        labelled = nines.sweep(SMALL, axes={"size": {"zip": {"cluster.partitions": [1]}, "labels": ["<script>"]}}, full=True, out="html.h5")
        for page in (labelled._repr_html_(), nines.open("html.h5")._repr_html_()):
            self.assertIn("&lt;script&gt;", page)
            self.assertNotRegex(page, "<script>|<b>this")


class Errors(Case):
    def test_an_invalid_scenario_has_file_line_and_column(self):
        pathlib.Path("bad: one.yaml").write_text(json.dumps(SMALL, indent=0).replace('"brokers": 3', '"brokrs": 3').replace('"stop"', '"halt"'))
        lines = pathlib.Path("bad: one.yaml").read_text().splitlines()
        with self.assertRaises(nines.ScenarioError) as caught:
            nines.run("bad: one.yaml")
        places = [(problem.file, problem.line, problem.column) for problem in caught.exception.problems]
        self.assertIn(("bad: one.yaml", lines.index('"brokrs": 3,') + 1, 1), places)
        self.assertIn(("bad: one.yaml", lines.index('"effect": "halt",') + 1, 11), places)
        self.assertEqual((caught.exception.file, caught.exception.line, caught.exception.column), places[0])

    def test_each_mistake_has_its_exception(self):
        for error, words, call in [
            (nines.ScenarioError, '"clustr": 3', lambda: nines.run({**SMALL, "clustr": 3})),
            (nines.ScenarioError, "cluster.nothing", lambda: nines.run(SMALL, set={"cluster.nothing": 3})),
            (nines.ScenarioError, "sweep-camunda-sizes", lambda: nines.sweep("sweep-camunda-sizes", axes={"cluster.partitions": [1]})),
            (nines.FileError, "missing.yaml", lambda: nines.run("missing.yaml")),
            (nines.FileError, "-x.yaml", lambda: nines.run("-x.yaml")),
            (nines.UsageError, "no-such-option", lambda: nines.run(SMALL, no_such_option=3)),
            (nines.UsageError, "only on the command line", lambda: nines.run(SMALL, format="csv")),
            (nines.UsageError, "only with axes", lambda: nines.sweep("sweep-camunda-sizes", where="brokers > 1")),
            (nines.UsageError, "must end in .h5 or .json", lambda: RUN.save("run.pdf")),
            (nines.UsageError, "cannot write run.pdf", lambda: nines.run(SMALL, out="run.pdf")),
            (nines.UsageError, "from 0 to 5", lambda: SWEEP.scenario(6)),
            (nines.UsageError, "does not contain its scenario", lambda: nines.run(nines.cost(SMALL))),
            (TypeError, "designs.scenario(row)", lambda: nines.run(SWEEP.to_dataframe().loc[0])),
            (nines.FileError, "cannot write", lambda: RUN.save("no/folder.h5")),
            (TypeError, "not int", lambda: nines.run(3)),
        ]:
            with self.subTest(words), self.assertRaisesRegex(error, re.escape(words)):
                call()

    def test_finds_the_program_by_nines_and_on_the_path(self):
        real = os.environ["NINES"]
        os.mkdir("bin")
        os.symlink(real, "bin/nines")
        with mock.patch.dict(os.environ, PATH="bin"):
            self.assertEqual(nines.find_program(), real)
            os.environ["NINES"] = "missing"
            self.assertRaisesRegex(nines.ProgramError, "NINES names missing", nines.run, SMALL)
            del os.environ["NINES"]
            self.assertEqual(nines.find_program(), os.path.abspath("bin/nines"))
            os.environ["PATH"] = "nowhere"
            self.assertRaisesRegex(nines.ProgramError, "not found", nines.run, SMALL)

    def test_the_module_runs_the_program_with_its_exit_code(self):
        def module(*words, **variables):
            folder = os.path.dirname(os.path.dirname(nines.__file__))
            return subprocess.run([sys.executable, "-B", "-m", "nines", *words], capture_output=True, text=True,
                                  env={**os.environ, "PYTHONPATH": folder, **variables})
        self.assertEqual(module("--version").stdout, program("--version"))
        self.assertEqual(module("run", "--no-such-option").returncode, 2)
        self.assertRegex(module(NINES="missing").stderr, "^error: the variable NINES names missing")

    def test_a_program_that_dies_is_an_error(self):
        pathlib.Path("dying").write_text("#!/bin/sh\necho out of luck >&2\nkill -9 $$\n")
        os.chmod("dying", 0o755)
        with mock.patch.dict(os.environ, NINES="./dying"):
            self.assertRaisesRegex(nines.ProgramError, "(?s)signal.*out of luck", nines.run, SMALL)

    def test_the_version_is_that_of_the_program(self):
        self.assertEqual(nines.__version__, json.loads(program("run", "small.yaml", "--format", "json"))["version"])


class LongWork(Case):
    def test_an_interrupt_stops_the_program(self):
        def interrupt(line):
            if "1,000,000" in line or "1000000" in line:  # The program's progress has arrived.
                os.kill(os.getpid(), signal.SIGINT)

        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        with self.assertRaises(KeyboardInterrupt):
            nines.run(SMALL, replications=1_000_000, jobs=1, progress=interrupt)

    def test_progress_is_one_line_in_jupyter_and_on_a_terminal(self):
        def show_twice():
            with mock.patch("time.monotonic", side_effect=[0, 0.5, 2, 3]):
                line = nines.progress.ProgressLine("run", True)
                for text in ("too early", "", "5 of 9"):
                    line.show(text)
            line.clear()

        ipython = mock.Mock()
        with mock.patch.dict(sys.modules, IPython=ipython):
            show_twice()
        ipython.display.display.assert_called_once_with({"text/plain": "nines run: running for 2 s"}, raw=True, display_id=True)
        self.assertEqual([call.args[0]["text/plain"] for call in ipython.display.display().update.call_args_list], ["nines run: 5 of 9", ""])
        with contextlib.redirect_stderr(io.StringIO()) as terminal:
            terminal.isatty = lambda: True
            show_twice()
        self.assertEqual([part.strip() for part in terminal.getvalue().split("\r")[1::2]], ["nines run: running for 2 s", "nines run: 5 of 9", ""])


class Files(Case):
    def test_a_saved_run_opens_with_the_same_figures(self):
        for name in ("run.h5", "run.json"):
            RUN.save(name)
            self.assertEqual(dict(nines.open(name)), dict(RUN))
        self.assertEqual((nines.open("run.json").verdict, nines.open("run.h5").verdict), ("passed", None))
        self.assertEqual(json.loads(program("run", "run.h5", "--format", "json"))["fingerprint"], RUN.json["fingerprint"])

    def test_save_writes_what_the_option_out_writes(self):
        for result, command, endings in ((RUN, "run", (".md", ".csv", ".jsonl", ".xml")), (SWEEP, "sweep", (".md", ".xml", ".csv"))):
            scenario = SMALL if result is RUN else "small.yaml"
            keys = {} if result is RUN else {"axes": AXES, "where": "cluster.replication <= cluster.brokers", "method": "exact"}
            getattr(nines, command)(scenario, out=[f"written{ending}" for ending in endings], **keys)
            for ending in endings:
                result.save(f"saved{ending}")
                saved, written = pathlib.Path(f"saved{ending}"), pathlib.Path(f"written{ending}")
                with self.subTest(command + ending):
                    if command + ending == "sweep.csv":  # An .h5 file has one text of the method for all designs.
                        pd.testing.assert_frame_equal(*(pd.read_csv(file, index_col=["point", "metric"]).dropna(subset="value").sort_index()
                                                        .drop(columns="method") for file in (saved, written)))
                    elif command + ending == "run.xml":  # It names the file that was run.
                        self.assertIn('failures="0"', saved.read_text())
                    else:
                        self.assertEqual(saved.read_text(), written.read_text())

    def test_pages_need_no_temporary_file(self):
        SWEEP.save("sweep.html")
        nines.incident(SMALL, length="10s").save("film.html")
        nines.report(RUN, out="run.html")
        for name, is_report in (("sweep.html", True), ("film.html", False), ("run.html", True)):
            page = pathlib.Path(name).read_text()
            self.assertEqual('content="nines report"' in page, is_report, name)
            self.assertIn("small", page)
            self.assertNotIn(str(TEMPORARY), page)

    def test_opens_the_results_of_all_releases(self):
        kinds = {"board": nines.Sweep, "boards": nines.Comparison,
                 "sweep": nines.Sweep, "varied": nines.Sweep, "designs": nines.Advice, "incident": nines.Incident, "compared": nines.Comparison,
                 "business": nines.Sweep}
        opened = 0
        for archive in SOURCE.glob("tests/released/*/results.tar.xz"):
            with tarfile.open(archive) as results:
                results.extractall(archive.parent.name)
            for file in pathlib.Path(archive.parent.name).iterdir():
                if file.suffix in (".h5", ".json"):
                    with self.subTest(file), warnings.catch_warnings(action="ignore", category=nines.AlarmWarning):
                        result = nines.open(file)
                        if file.stem == "batch":
                            self.assertEqual(list(result.index), ["small.yaml", "business.yaml"])
                            continue
                        self.assertIs(type(result), kinds.get(file.stem.removeprefix("team-"), nines.Run))
                        frame = result.to_dataframe()
                        self.assertGreater(len(frame), 1)
                        if isinstance(result, (nines.Sweep, nines.Advice)):
                            self.assertTrue(frame.frontier.any())
                            self.assertEqual(set(frame.design_verdict[frame.verdict == "failed"]) & {"met", "undecided"}, set())
                        self.assertIn(result.title, repr(result))
                        self.assertIn("<pre", result._repr_html_())
                        opened += 1
        self.assertGreaterEqual(opened, 16)
        self.assertEqual(nines.open("e527e878/run.h5")[DOWN].value, nines.open("e527e878/compared.json")[DOWN][0])
        older = nines.open("e527e878/designs.h5")
        self.assertEqual(older["best"].sum(), 1)
        self.assertEqual(set(older.scorecard().zone) | {nines.open("695673d/run.h5").scorecard().zone}, {"not recorded"})
        self.assertGreater(len(nines.cost(older).to_dataframe()), 1)
        with mock.patch.dict(os.environ, NINES="missing"), self.assertWarnsRegex(nines.NinesWarning, "frontier, best, shortlist are missing"):
            self.assertIn(DOWN, nines.open("e527e878/sweep.h5").to_dataframe())
        pathlib.Path("cut.h5").write_bytes(pathlib.Path("695673d/run.h5").read_bytes()[:-5000])  # The first release wrote no checksum.
        self.assertRaisesRegex(nines.FileError, "damaged", nines.open, "cut.h5")

    def test_refuses_damaged_files_and_other_files(self):
        netCDF4.Dataset("foreign.h5", "w").close()
        whole, text = SWEEP.hdf5, json.dumps(RUN.json).encode()
        changed = [whole[:at] + bytes([whole[at] ^ 1]) + whole[at + 1:] for at in (9, len(whole) // 2, len(whole) - 29, len(whole) - 1)]
        for words, contents in {
            "damaged": [*changed, text[:-9], text.replace(b'"unit"', b'"tinu"')],
            "not a result": [b"", b"\xff\xfe\x00", b"[1]", b"metric,value\n", json.dumps(SMALL).encode(), pathlib.Path("foreign.h5").read_bytes()],
            "schema version 2": [text.replace(b'"schema_version": 1', b'"schema_version": 2')],
        }.items():
            for content in contents:
                pathlib.Path("wrong").write_bytes(content)
                self.assertRaisesRegex(nines.FileError, "cannot read wrong: .*" + words, nines.open, "wrong")
        self.assertRaisesRegex(nines.FileError, "No such file", nines.open, "missing.h5")
        self.assertRaisesRegex(nines.FileError, "directory", nines.open, ".")


if __name__ == "__main__":
    unittest.main()
