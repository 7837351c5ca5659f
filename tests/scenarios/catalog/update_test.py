#!/usr/bin/python3
"""update.py writes the same tables from a file that went through a spreadsheet, and changes nothing when a table is wrong."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

CATALOG = pathlib.Path(os.environ.get("NINES_SOURCE_DIR", pathlib.Path(__file__).parents[3])) / "scenarios/catalog"

MACHINES = """type,vcpus,memory_gib,region,on_demand_usd_hour,spot_usd_hour
m6i.large,2,8,eu-central-1,0.115,0.0371
m6i.large,2,8,us-east-1,0.096,
"""
SERVICES = """provider,region,service,unit,price_usd,source,date
aws,eu-central-1,nat-gateway,hour,0.052,"AWS price list, quoted in a public repository",2026-11-04
aws,eu-central-1,somebody-elses,hour,1,nobody,
"""
ZONES = """cloud,region,zones,names,source,date
aws,eu-central-1,3,eu-central-1a eu-central-1b eu-central-1c,SpareCores,2026-01-31
"""
PRICES = """what,name,of,off,source,eu-central-1,us-east-1
machine,m6i.large,on-demand,,skypilot,0.115,0.096
machine,m6i.large,spot,,skypilot,0.0371,
service,nat-gateway,hour,,aws-list,0.052,
"""


class Update(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        shutil.copytree(CATALOG, self.folder / "catalog")
        (self.folder / "tables").mkdir()

    def update(self, **tables):
        for name, text in tables.items():
            data = text if isinstance(text, bytes) else text.encode()
            (self.folder / "tables" / (name.replace("_", "-") + ".csv")).write_bytes(data)
        return subprocess.run([sys.executable, self.folder / "catalog/prices/update.py", self.folder / "tables"], capture_output=True, text=True)

    def text(self, name):
        return (self.folder / "catalog" / name).read_text()

    def test_writes_a_line_for_each_thing_and_a_column_for_each_region(self):
        ran = self.update(aws_machines=MACHINES, services=SERVICES, zones=ZONES)
        self.assertEqual((ran.returncode, ran.stderr), (0, ""))
        self.assertEqual(self.text("prices/aws.csv"), PRICES)
        self.assertIn('eu-central-1,europe,50.10,8.63,a b c,"SpareCores, 2026-01-31",Frankfurt,Germany\n',
                      self.text("regions/aws.csv"))
        self.assertIn("aws,aws-list,B,2026-11-04,", self.text("prices/sources.csv"))

    def test_reads_what_a_spreadsheet_saved(self):
        german = MACHINES.replace(",", ";").replace(".115", ",115").replace(".0371", ",0371").replace(".096", ",096")
        german = "\ufeff" + german.replace("\n", ";\r\n") + ";;;;;;\r\n"
        ran = self.update(aws_machines=german, services="\ufeff" + SERVICES.replace("\n", "\r\n"))
        self.assertEqual((ran.returncode, ran.stderr), (0, ""))
        self.assertEqual(self.text("prices/aws.csv"), PRICES)

    def test_changes_nothing_when_a_table_is_wrong(self):
        before = {path: path.read_bytes() for path in (self.folder / "catalog").rglob("*.csv")}
        for table, message in {
                MACHINES.replace("0.096", "cheap"): "aws-machines.csv:3: 'cheap' in column 'on_demand_usd_hour' is no price",
                MACHINES.replace("m6i.large", "m99.large"): "machines/aws.csv does not describe m99.large; add a line for each"}.items():
            ran = self.update(aws_machines=table)
            self.assertEqual((ran.returncode, ran.stderr), (1, f"update.py: {message}\n"))
        ran = self.update(aws_machines=MACHINES, services=SERVICES.replace('"AWS price list, quoted in a public repository"', "hearsay"))
        self.assertIn("services.csv:2: no line of sources.csv has a 'found_as' with which 'hearsay' begins", ran.stderr)
        ran = self.update(services=SERVICES.replace("2026-11-04", "04.11.26"))
        self.assertIn("services.csv:2: expected a date such as 2026-07-20, not '04.11.26'", ran.stderr)
        self.assertEqual(before, {path: path.read_bytes() for path in (self.folder / "catalog").rglob("*.csv")})


if __name__ == "__main__":
    unittest.main()
