#!/bin/sh
# Follows the tutorial from top to bottom in an empty folder, then README.md and the other pages of the manual in the same folder. Also checks their
# widths, links and options. To update the output that the pages show, run NINES_REGENERATE=1 sh tests/run.sh -R readme.
#
# A block with the language 'yaml' whose first line is '# NAME.yaml' is saved as that file, and must be valid.
# In a block with the language 'sh', each command must end with 0, or with N if its comment says 'ends with N'.
# In a block without a language, each line '$ COMMAND' is followed by the command's output. If the last line is '...', only the beginning is shown.
# Indented commands are not run, because they need other files or machines.
. "$(dirname "$0")/common.sh"
tree=${NINES_SOURCE_DIR:?the source tree}
readme=$tree/README.md
guide=$tree/scenarios/guide
pages=$(find "$guide" -name '*.md' ! -name format.md | sort)   # format_test.sh checks the generated page.
mkdir bin folder
ln -s "$NINES" bin/nines
xz -dc "$tree/tests/real/drills/recorded/nats-node-loss-10-tripled.csv.xz" >folder/requests.csv

# run COMMAND: runs a line of a page in the folder. Its exit code is in $got.
run() {
  got=0
  (cd folder && PATH=$scratch/bin:$PATH timeout 240 sh -c "${1#build/release/}") >out 2>err </dev/null || got=$?
}

save_block() {
  name=$(sed -n '1s/^# \([a-z-]*\.yaml\)$/\1/p' block)
  [ "$name" ] || return 0
  [ ! -e "folder/$name" ] || cmp -s block "folder/$name" || fail "$page: another page has a different $name"
  cp block "folder/$name"
  expect 0 "$page: $name" "$NINES" validate "folder/$name"
}

run_block() {
  # The tests in analysis/notebooks run the notebooks.
  sed -e ':line' -e '/\\$/{N;s/\\\n//;b line' -e '}' block | grep -v -e '^#' -e 'jupyter notebook' >commands
  while IFS= read -r command; do
    code=$(printf '%s\n' "$command" | sed -n 's/.*#.*ends with \([0-9]\).*/\1/p')
    run "$command"
    [ "$got" = "${code:-0}" ] || fail "$page: $command: exit code $got"
  done <commands
}

# Puts the program's output into the block. If a command breaks, the block stays as it is.
renew_block() {
  grep '^\$ ' block >commands || return 0
  lines=$(awk '/^\$ / { shown = 0 } $0 == "..." { print shown - 1 } { ++shown }' block)
  : >renewed
  while IFS= read -r command; do
    run "${command#??}"
    printf '%s\n' "$command" >>renewed
    case $got in 0) ;; 4 | 5) echo "[exit code $got]" >>out ;; *) fail "$page: $command: exit code $got" && return ;; esac
    sed -n "1,${lines:-\$}p" out >>renewed
  done <commands
  [ -z "$lines" ] || echo ... >>renewed
  mv renewed block
}

# follow PAGE: does what the page says, and checks that it shows the output of this program.
follow() {
  page=$1 fence=
  while IFS= read -r line <&3; do
    if [ "$fence" ] && [ "$line" != '```' ]; then printf '%s\n' "$line" >>block; continue; fi
    case $fence in '```yaml') save_block ;; '```sh') run_block ;; '```') renew_block ;; esac
    case $fence,$line in ,'```'*) fence=$line && : >block ;; '```'*) fence= && cat block >&4 ;; esac
    printf '%s\n' "$line" >&4
  done 3<"$page" 4>written
  [ "${NINES_REGENERATE:-}" != 1 ] || cmp -s "$page" written || cat written >"$page"
  diff "$page" written >out || fail "$page shows (<) other output than the program prints (>); NINES_REGENERATE=1 corrects it"
}

follow "$guide/tutorial.md"
for file in mine.yaml better.yaml advice.yaml decision.html; do [ -s "folder/$file" ] || fail "the tutorial does not write $file"; done
expect 5 "the tutorial's gate" "$NINES" compare folder/better.yaml folder/mine.yaml --gate --method exact
follow "$readme"

# The README's advice meets its requirements.
for part in eu-central-1 "processInstances: 20000/day" "busyHours: 8" "uptime.all >= 99.95%" "demand_met >= 99.95%" "cost.month <= 2500 EUR"; do
  says folder/advice.yaml "$part"
done
says folder/nines-values.yaml "podDisruptionBudget"
says folder/decision.html "Frankfurt"
expect 0 "the figures" "$NINES" run folder/advice.yaml --method exact --format csv
while read -r metric relation limit; do
  awk -F, "\$1 == \"$metric\" { met = \$2 $relation $limit } END { exit !met }" out || fail "not $metric $relation $limit"
done <<'END'
uptime.all >= 0.9995
uptime.promise >= 0.9995
demand_met >= 0.9995
throughput.zone_lost >= 0.7
cost.month <= 2500
END

# One example serves all pages: none of them replaces a file that the reader has written.
cp folder/mine.yaml mine.yaml
for each in $pages; do [ "$each" = "$guide/tutorial.md" ] || follow "$each"; done
: >out
cmp -s folder/mine.yaml mine.yaml || fail "a page changes mine.yaml"
! ls folder | grep '\.bak$' || fail "a page replaces a file of another page"

# The README says what its precision refers to, and the index lists all pages.
says "$readme" "injected the same faults"
for page in $pages "$guide/format.md"; do
  [ "$page" = "$guide/README.md" ] || says "$guide/README.md" "(${page#"$guide"/})"
done
for page in "$readme" $pages; do
  [ "$page" = "$guide/metrics.md" ] || [ "$(LC_ALL=C.UTF-8 wc -L <"$page")" -le 120 ] || fail "$page is wider than 120 columns"
done

# Links lead to files and sections that exist. GitHub writes a section's name in lower case, with '-' between words and without other signs.
sections() { sed -n 's/^##* //p' "$1" | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'; }
for page in "$readme" $pages $(find "$tree/models" "$tree/analysis" "$tree/scenarios" "$tree/sim" -name README.md); do
  for link in $(grep -o ']([^)]*)' "$page" | sed 's/^](//; s/)$//'); do
    target=$(dirname "$page")/${link%#*}
    [ "${link%#*}" ] || target=$page
    [ -e "$target" ] || fail "$page links to $link, which does not exist"
    case $link in *'#'*) sections "$target" | grep -qx -e "${link#*#}" || fail "$page links to $link: the page has no such section" ;; esac
  done
done

# The pages contain commands in blocks and, between backticks, in sentences. The options of these commands must exist.
for page in "$readme" $pages "$guide/format.md"; do
  sed -n 's/#.*//; s/^ *\(.* \|build.release.\|\)nines \([a-z]* .*\)/\2/p' "$page"
  tr '\n' ' ' <"$page" | grep -o '`nines [a-z]* [^`]*`' | sed 's/^`nines //; s/`$//'
done | grep -e ' --' | sort -u >calls
[ "$(wc -l <calls)" -ge 40 ] || fail "only $(wc -l <calls) commands are found"
while read -r command words; do
  expect 0 "help of nines $command" "$NINES" "$command" --help
  for option in $(echo "$words" | grep -o -e '--[a-z][a-z-]*'); do grep -q -e " $option " out || fail "nines $command $words: no option $option"; done
done <calls
finish
