"""Writes the price tables of the catalogue from tables of prices: python3 update.py FOLDER

README.md, next to this file, says what the tables in FOLDER look like and what is written. Nothing is written if anything is wrong.
"""
from __future__ import annotations

import csv
import io
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from decimal import Decimal, InvalidOperation
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
CLOUDS = ("aws", "azure", "gcp")

# How tables call a service, and how the catalogue does: what it is, its name, and its unit or part. What is not here stays out.
SERVICES = {
    r"ebs-(gp3|io1|io2)": r"disk,\1,GiBMonth",
    r"premium-ssd-P4": "disk,premium-ssd,32Gi",
    r"premium-ssd-P6": "disk,premium-ssd,64Gi",
    r"premium-ssd-P10": "disk,premium-ssd,128Gi",
    r"premium-ssd-P15": "disk,premium-ssd,256Gi",
    r"premium-ssd-P20": "disk,premium-ssd,512Gi",
    r"premium-ssd-P30": "disk,premium-ssd,1024Gi",
    r"premium-ssd-v2": "disk,premium-ssd-v2,GiBMonth",
    r"premium-ssd-v2-iops": "disk,premium-ssd-v2,iops above 3000",
    r"premium-ssd-v2-throughput": "disk,premium-ssd-v2,MBps above 125",
    r"pd-standard": "disk,hdd,GiBMonth",
    r"(pd-ssd|pd-balanced)": r"disk,\1,GiBMonth",
    r"(load-balancer|load-balancer-lcu|nat-gateway|opensearch\..*|aurora\..*|rds\..*)": r"service,\1,hour",
    r"nat-gateway-traffic": "service,nat-gateway-traffic,UNIT",
    r"transfer-internet-first-1T?0?TB": "transfer,internet,UNIT",
    r"transfer-cross-region-to-(.*)": r"transfer,cross-region to \1,UNIT",
    r"transfer-cross-region": "transfer,cross-region,UNIT",
    r"transfer-cross-zone": "transfer,cross-zone,UNIT",
}
# Services that have another meaning in one cloud. Azure's plain traffic between regions carries backups; clusters use a peering, see azure.yaml.
OF_ONE_CLOUD = {("azure", "transfer-cross-region"): "service,object-storage-traffic,GB"}
# One price for all regions, kept by hand in the YAML files.
BY_HAND = {("azure", name) for name in ("load-balancer", "nat-gateway", "nat-gateway-traffic")} | {("gcp", "load-balancer")}


class Wrong(Exception):
    """The input is wrong; the text says where and how."""


class Row(NamedTuple):
    """A line of a table, by column, and where it stands."""
    place: str
    cells: dict[str, str]
    comma: bool  # Numbers have decimal commas.

    def text(self, column: str) -> str:
        return self.cells.get(column, "")

    def number(self, column: str) -> str:
        """As the catalogue writes it, with six decimals at most; empty where the cell is."""
        text = self.text(column)
        if not text:
            return ""
        try:
            value = Decimal(text.replace(",", ".") if self.comma else text)
        except InvalidOperation:
            value = Decimal(-1)
        if not value.is_finite() or value < 0:
            raise Wrong(f"{self.place}: '{text}' in column '{column}' is no price")
        return f"{value:.6f}".rstrip("0").rstrip(".")


class Price(NamedTuple):
    what: str  # "machine,m6i.large,on-demand"
    off: str   # Percent for a whole month.
    source: str
    region: str
    value: str


def rows_of(path: Path) -> Iterator[Row]:
    """Reads what spreadsheets write, too: a byte order mark, CRLF, semicolons with decimal commas, empty lines and columns."""
    text = path.read_text(encoding="utf-8-sig")
    header = text.partition("\n")[0]
    separator = max(",;\t", key=header.count)
    for number, cells in enumerate(csv.DictReader(io.StringIO(text, newline=""), delimiter=separator), 2):
        known = {str(name).strip().lower(): value.strip() for name, value in cells.items() if name and isinstance(value, str)}
        if any(known.values()):
            yield Row(f"{path.name}:{number}", known, separator != ",")


class Sources:
    """prices/sources.csv: who says so. A line belongs to the rows whose source, or else whose file, begins with its `found_as`."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.lines = [row.cells for row in rows_of(path)]
        self.dates: dict[tuple[str, str], str] = {}

    def key(self, row: Row, cloud: str) -> str:
        found_as = row.text("source") or row.place.rpartition(":")[0]
        fits = [line for line in self.lines if line["cloud"] == cloud and found_as.startswith(line["found_as"])]
        if not fits:
            raise Wrong(f"{row.place}: no line of {self.path.name} has a 'found_as' with which '{found_as}' begins; add one for {cloud}")
        line = max(fits, key=lambda one: len(one["found_as"]))
        date = row.text("date")
        if re.fullmatch(r"\d{4}-\d\d", date):
            date += "-01"
        if date and not re.fullmatch(r"\d{4}-\d\d-\d\d", date):
            raise Wrong(f"{row.place}: expected a date such as 2026-07-20, not '{date}'")
        if date:
            self.dates[cloud, line["key"]] = min(date, self.dates.get((cloud, line["key"]), date))
        return line["key"]

    def text(self) -> str:
        """With the oldest date of the rows of each source."""
        for line in self.lines:
            line["date"] = self.dates.get((line["cloud"], line["key"]), line["date"])
        return csv_text([list(self.lines[0]), *(list(line.values()) for line in self.lines)])


def csv_text(rows: list[list[str]]) -> str:
    out = io.StringIO()
    csv.writer(out, lineterminator="\n").writerows(rows)
    return out.getvalue()


def machine_prices(row: Row, cloud: str, sources: Sources) -> Iterator[Price]:
    name = row.text("type")
    if cloud == "azure" and not name.startswith("Standard_"):
        name = "Standard_" + name
    source = sources.key(row, cloud)
    off = row.number("sustained_use_discount_percent")
    yield Price(f"machine,{name},on-demand", "" if off == "0" else off, source, row.text("region"), row.number("on_demand_usd_hour"))
    yield Price(f"machine,{name},spot", "", source, row.text("region"), row.number("spot_usd_hour"))


def service_price(row: Row, sources: Sources) -> Iterator[Price]:
    cloud, name = row.text("provider"), row.text("service")
    unit = {"gb": "GB", "gib": "GiB", "hour": "hour"}.get(row.text("unit").lower(), "")
    for pattern, what in SERVICES.items():
        if (match := re.fullmatch(pattern, name)) and (cloud, name) not in BY_HAND:
            meaning = OF_ONE_CLOUD.get((cloud, name), match.expand(what).replace("UNIT", unit))
            yield Price(meaning, "", sources.key(row, cloud), row.text("region"), row.number("price_usd"))
            return


def price_table(prices: list[Price]) -> str:
    """A line for each thing and source, a column for each region."""
    regions = sorted({price.region for price in prices})
    lines: dict[tuple[str, str, str], dict[str, str]] = defaultdict(dict)
    for price in prices:
        lines[price.what, price.off, price.source][price.region] = price.value
    header = ["what", "name", "of", "off", "source", *regions]
    return csv_text([header, *([*what.split(","), off, source, *(cells.get(region, "") for region in regions)]
                               for (what, off, source), cells in sorted(lines.items(), key=lambda line: by_size(line[0])))])


def by_size(line: tuple[str, ...]) -> list[object]:
    """An order in which 64Gi stands before 128Gi."""
    return [(int(part), "") if part.isdigit() else (0, part) for text in line for part in re.split(r"(\d+)", text)]


def region_table(cloud: str, zones: list[Row]) -> str:
    """Today's table with the zones of the rows. Where a region lies is kept, and must be added by hand for a new one."""
    path = HERE.parent / "regions" / f"{cloud}.csv"
    old = {row.text("region"): row.cells for row in rows_of(path)} if path.exists() else {}
    for row in zones:
        region = row.text("region")
        line = old.setdefault(region, {"region": region, "continent": "", "latitude": "", "longitude": ""})
        names = [re.sub(f"^{re.escape(region)}-?", "", name) for name in row.text("names").split()]
        line["zones"] = " ".join(names)
        line["source"] = ", ".join(filter(None, (row.text("source"), row.text("date"))))
        if not line["latitude"]:
            print(f"{path.name}: {region} is new; add its continent and coordinates, so that it can borrow prices", file=sys.stderr)
    columns = ["region", "continent", "latitude", "longitude", "zones", "source", "city", "country"]
    return csv_text([columns, *([line.get(name, "") for name in columns] for _, line in sorted(old.items()))])


def check_machines(cloud: str, prices: list[Price]) -> None:
    """Every machine type that has a price must say what it carries."""
    described = {row.text("type") for row in rows_of(HERE.parent / "machines" / f"{cloud}.csv")}
    priced = {price.what.split(",")[1] for price in prices if price.what.startswith("machine,")}
    if unknown := sorted(priced - described):
        raise Wrong(f"machines/{cloud}.csv does not describe {', '.join(unknown)}; add a line for each")


def main(folder: Path) -> None:
    sources = Sources(HERE / "sources.csv")
    prices: dict[str, list[Price]] = defaultdict(list)
    zones: dict[str, list[Row]] = defaultdict(list)
    paths = sorted(folder.glob("*.csv"))
    if not paths:
        raise Wrong(f"there is no CSV file in {folder}")
    for path in paths:
        cloud = path.name.partition("-")[0]
        for row in rows_of(path):
            if row.text("on_demand_usd_hour"):
                if cloud not in CLOUDS:
                    raise Wrong(f"{path.name}: the name of a table of machines begins with its cloud: aws-, azure- or gcp-")
                prices[cloud] += machine_prices(row, cloud, sources)
            elif row.text("service"):
                prices[row.text("provider")] += service_price(row, sources)
            elif row.text("cloud"):
                zones[row.text("cloud")].append(row)
            else:
                raise Wrong(f"{row.place}: expected a price of a machine or a service, or the zones of a region")
    texts = {HERE / "sources.csv": sources.text()}
    for cloud, found in prices.items():
        check_machines(cloud, found)
        texts[HERE / f"{cloud}.csv"] = price_table([price for price in found if price.value])
    for cloud, rows in zones.items():
        texts[HERE.parent / "regions" / f"{cloud}.csv"] = region_table(cloud, rows)
    for path, text in texts.items():
        path.write_text(text, encoding="utf-8")
        print(f"{path.relative_to(HERE.parent)}: {text.count(chr(10)) - 1} lines")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    try:
        main(Path(sys.argv[1]))
    except (Wrong, OSError, UnicodeDecodeError) as error:
        sys.exit(f"update.py: {error}")
