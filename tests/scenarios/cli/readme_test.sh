#!/bin/sh
# Tests that README.md and the pages of the manual are up to date: they show the answers of this program, their commands lead to a decision, and their
# links and options exist. To update the answers, run NINES_REGENERATE=1 sh tests/run.sh -R readme.
. "$(dirname "$0")/common.sh"
tree=${NINES_SOURCE_DIR:?the source tree}
readme=$tree/README.md
guide=$tree/scenarios/guide
tasks=$(ls "$guide"/*.md | grep -v '/format.md$')

# same PAGE: checks that the page is equal to the file `written`, which is the same page with the answers of this program.
same() {
  [ "${NINES_REGENERATE:-}" != 1 ] || cat written >"$1"
  diff "$1" written >out || fail "$1 shows (<) another answer than the program prints (>); NINES_REGENERATE=1 corrects it"
}

# answers PAGE: checks the answers on a page. In blocks without a language, the output of a command follows its line '$ nines ...'. If the last line
# of the output is '...', the page shows only the beginning.
answers() {
  awk 'function print_answer(  line, n) {
         while ((command | getline line) > 0) if (last != "..." || ++n < lines) print line
         close(command)
         if (last == "...") print last
         command = last = lines = ""
       }
       command && /^(```|\$ )/ { print_answer() }
       command { last = $0; ++lines; next }
       { print }
       /^```/ { inside = !inside; plain = inside && $0 == "```" }
       plain && /^\$ / { command = substr($0, 3) " 2>>err"; sub(/^(build\/release\/)?nines/, ENVIRON["NINES"], command) }' "$1" >written
  same "$1"
}

answers "$readme"

# The commands of the README lead to a decision between two designs. The first command builds the program. It is skipped, because the program exists
# already.
sed -n '/^```sh$/,/^```$/p' "$readme" | grep -v -e '^```' -e '^#' | sed -e ':line' -e '/\\$/{N;s/\\\n//;b line' -e '}' >commands
[ "$(wc -l <commands)" -le 6 ] || fail "more than six commands"
[ "$(head -n 1 commands)" = "sh scenarios/demo.sh" ] || fail "the first command does not build the program"
sed 1d commands >rest
while read -r program words; do
  [ "$program" = build/release/nines ] || fail "the first command does not build $program"
  expect 0 "nines $words" "$NINES" $words
done <rest
sed '1d;/^$/,$d' out >printed   # The verdict: below the names of the designs, above their figures.
awk '/^```/ { if (shown) while ((getline line <"printed") > 0) print line
              inside = !inside; shown = inside && $0 == "```" && ++blocks == 2 }
     !shown || /^```/' "$readme" >written
same "$readme"
tr -s ' \n' ' ' <printed >verdict
says verdict "mine.yaml is down"
says verdict "for each minute saved"

# The design in mine.yaml meets the requirements. Its expectations hold, because `run` ended with 0. Its metrics are checked here.
for part in eu-central-1 "processInstances: 20000/day" "busyHours: 8" "uptime.all >= 99.95%" "demand_met >= 99.95%" "cost.month <= 2500 EUR"; do says mine.yaml "$part"; done
says one-zone.yaml "replication: 3"
says nines-values.yaml "podDisruptionBudget"
says decision.html "Frankfurt"
expect 0 "the figures" "$NINES" run mine.yaml --method exact --format csv
while read -r metric relation limit; do
  awk -F, "\$1 == \"$metric\" { met = \$2 $relation $limit } END { exit !met }" out || fail "not $metric $relation $limit"
done <<'END'
uptime.all >= 0.9995
uptime.promise >= 0.9995
demand_met >= 0.9995
throughput.zone_lost >= 0.7
cost.month <= 2500
END

# On the pages of the manual, the scenarios are valid, and the answers are right for them and for the mine.yaml that describe.md creates first.
rm mine.yaml
expect 0 "the scenario of the manual" "$NINES" $(sed -n 's/^ *nines \(init --cloud .*\)/\1/p' "$guide/describe.md")
awk '/^```/ { inside = $0 == "```yaml"; blocks += inside; next } inside { print >("block-" blocks) }' $tasks
for block in $(grep -l apiVersion block-*); do
  name=$(sed -n 's/.*name: \([a-z]*\).*/\1/p' "$block" | head -n 1).yaml
  mv "$block" "$name"
  expect 0 "the scenario $name" "$NINES" validate "$name"
done
for page in $tasks; do answers "$page"; done

# The README fits on two screens and lists all pages of the manual. The links of all pages lead to files that exist.
[ "$(wc -l <"$readme")" -le 100 ] || fail "README.md is longer than 100 lines"
for page in "$readme" "$guide"/*.md; do
  [ "$page" != "$guide/format.md" ] || continue   # It consists of wide tables; format_test.sh checks it.
  [ "$(LC_ALL=C.UTF-8 wc -L <"$page")" -le 120 ] || fail "$page is wider than 120 columns"
  for link in $(grep -o ']([^)]*)' "$page" | sed 's/^](//; s/[#)].*//'); do
    [ -e "$(dirname "$page")/$link" ] || fail "$page links to $link, which does not exist"
  done
  name=$(basename "$page")
  [ "$name" = README.md ] || grep -qF "(scenarios/guide/$name)" "$readme" || fail "README.md does not list $name"
  [ "$name" = README.md ] || grep -qF "($name)" "$guide/README.md" || fail "$guide/README.md does not list $name"
done

# Links to a section must name one that exists. GitHub writes its name in lower case, with '-' between words and without other signs.
sections() { sed -n 's/^##* //p' "$1" | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'; }
for page in "$readme" $tasks; do
  for link in $(grep -o ']([^)]*#[^)]*)' "$page" | sed 's/^](//; s/)$//'); do
    target=$(dirname "$page")/${link%#*}
    [ "${link%#*}" ] || target=$page
    sections "$target" | grep -qx -e "${link#*#}" || fail "$page links to $link: the page has no such section"
  done
done

# The pages contain commands in blocks and, between backticks, in sentences. The options of these commands must exist.
for page in "$readme" "$guide"/*.md; do
  sed -n 's/#.*//; s/^ *\(.* \|build.release.\|\)nines \([a-z]* .*\)/\2/p' "$page"
  tr '\n' ' ' <"$page" | grep -o '`nines [a-z]* [^`]*`' | sed 's/^`nines //; s/`$//'
done | grep -e ' --' | sort -u >calls
[ "$(wc -l <calls)" -ge 40 ] || fail "only $(wc -l <calls) commands are found"
while read -r command words; do
  expect 0 "help of nines $command" "$NINES" "$command" --help
  for option in $(echo "$words" | grep -o -e '--[a-z][a-z-]*'); do grep -q -e " $option " out || fail "nines $command $words: no option $option"; done
done <calls
finish
