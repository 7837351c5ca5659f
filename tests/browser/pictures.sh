#!/bin/sh
# Renews the pictures in scenarios/guide, and the sample data of the report. $NINES is the path of the program.
set -e
NINES=$(realpath "${NINES:?the path of the program}")
export NINES
NINES_SOURCE_DIR=$(realpath "$(dirname "$0")/../..")
NINES_BINARY_DIR=$(dirname "$NINES")
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

"$NINES" sweep sweep-camunda-sizes --method exact --pass any --quiet -o sweep.html >out
"$NINES" report camunda-three-zones -o report.html >out
"$NINES" advise --region frankfurt --load 20,000/day --tasks 10 --retention 30days --uptime 99.95% --budget 2500EUR --profile camunda-8.10 --quiet -o decision.html >out
sed -n '/^# events.yaml/,/PingInterval/p' "$NINES_SOURCE_DIR/scenarios/guide/drills.md" >events.yaml
xz -dc "$NINES_SOURCE_DIR/tests/real/drills/recorded/nats-node-loss-10-tripled.csv.xz" >requests.csv
"$NINES" incident events.yaml --fault node-loss --for 2min --observed requests.csv -o drill.html >out || [ $? = 4 ]
"$NINES" incident camunda-three-zones --fault zone-outage --for 2min -o film.html >out
"$NINES" incident camunda-two-zones camunda-three-zones -o side-by-side.html >out
node "$NINES_SOURCE_DIR/tests/browser/pictures.mjs" "$folder"
# A palette makes the files a third as large. Pillow comes with matplotlib, which the notebooks need.
/usr/bin/python3 - "$NINES_SOURCE_DIR/scenarios/guide" <<'PY'
import sys
from PIL import Image
for name in ("sweep.png", "report.png", "paper.png", "drill.png", "film.png", "side-by-side.png", "serve.png"):
    Image.open(name).convert("RGB").quantize(256, Image.Quantize.MAXCOVERAGE, dither=Image.Dither.NONE).save(f"{sys.argv[1]}/{name}", optimize=True)
PY
sed -n "s/.*id=\"data\">\(.*\)<.script>$/document.getElementById('data').textContent = JSON.stringify(\1);/p" sweep.html \
  >"$NINES_SOURCE_DIR/analysis/report/page/report/sample.js"
