# The charts of all sweeps of the library and of README's advice in a real browser: their designs use at least half of each axis.
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder" || exit 1

for file in "$NINES_SOURCE_DIR"/scenarios/library/sweeps/*.yaml; do
  sweep=$(basename "$file" .yaml)
  "$NINES" sweep "$sweep" --method exact --quiet -o "$sweep.html" >out
  [ -s "$sweep.html" ] || { cat out; exit 1; }   # The exit code is 4 if some design misses an expectation.
done
"$NINES" advise --region frankfurt --load 20,000/day --tasks 10 --retention 30days --uptime 99.95% --budget 2500EUR --quiet -o decision.html >out ||
  { cat out; exit 1; }
node "$NINES_SOURCE_DIR/tests/browser/axes.mjs" "$folder"/*.html
