"""Runs nines, the Raft availability simulator, and reads its results. All figures come from the program.

    import nines
    nines.run("camunda-three-zones", set={"cluster.partitions": 6}, method="exact")["uptime.all"].value
    nines.run(["clusters/", "etcd-five-nodes"], method="exact")["uptime.all"]  # A DataFrame.
    designs = nines.sweep("camunda-three-zones", vary={"replicas": [1, 3]}, method="exact")
    designs.board()  # What each design gives for its price.
    designs.plot_board()
    designs.to_dataframe()
    designs.plot(x="cost.month", y="downtime.minutes_per_year")
    nines.explain(designs)  # Its best design.
    designs.save("designs.html")
    nines.open("result.h5")

Keywords are the options of the command: `max_time="60s"` is `--max-time 60s`. `nines COMMAND --help` lists them.
"""
from .commands import advise, compare, cost, explain, incident, report, run, sweep
from .designs import Advice, Comparison, Designs, Sweep
from .errors import AlarmWarning, Error, FileError, NinesWarning, Problem, ProgramError, ScenarioError, UsageError
from .opening import open
from .process import find_program
from .recall import Design
from .results import Bill, Explanation, Incident, Result, Run
from .values import Alarm, DesignVerdict, Expectation, Metric

__version__ = "0.6.0"

__all__ = [
    "run", "explain", "cost", "sweep", "compare", "advise", "incident", "report", "open", "find_program",
    "Result", "Run", "Explanation", "Bill", "Designs", "Sweep", "Comparison", "Advice", "Incident", "Design",
    "Metric", "Alarm", "Expectation", "DesignVerdict",
    "Error", "ScenarioError", "Problem", "UsageError", "FileError", "ProgramError", "NinesWarning", "AlarmWarning",
]
