"""Prints the columns of the data frames that the Python package makes of result files: python3 tests/released/columns.py FILE..."""
import sys
import warnings

import nines
import pandas

warnings.simplefilter("ignore", nines.NinesWarning)
for file in sys.argv[1:]:
    result = nines.open(file)
    if isinstance(result, pandas.DataFrame):  # A batch.
        frames = {"frame": result}
    else:
        frames = {"frame": result.to_dataframe()} | {name: result.table(name) for name in result.tables}
    if isinstance(result, (nines.Run, nines.Sweep)):
        card = result.scorecard()
        frames["scorecard()"] = card.to_frame().T if isinstance(card, pandas.Series) else card
    if isinstance(result, nines.Run) and file.endswith(".h5"):
        frames["events"] = result.events()
    for name, frame in frames.items():
        for column in [*frame.columns, *filter(None, frame.index.names)]:
            print("column", file, name, column)
