#!/bin/sh
# Texts of users: names in every script come back unchanged, and no text sends a command to a terminal, a CI system or a spreadsheet.
. "$(dirname "$0")/common.sh"

cat >log.csv <<'CSV'
start;end;element;cause
05.01.2024 10:00;05.01.2024 14:30;pool-0;停电
05.02.2024 10:00;05.02.2024 11:30;pool-1;断网
05.03.2024 10:00;05.03.2024 11:30;pool-1;Überlast
05.04.2024 10:00;05.04.2024 12:30;pool-2;Отключение
05.05.2024 10:00;05.05.2024 12:30;pool-2;🔥
05.06.2024 10:00;05.06.2024 12:30;pool-2;404
CSV
names='停电 断网 Überlast Отключение 🔥'
expect 0 "a fit" "$NINES" fit log.csv --elements 10 --window 1year
for name in $names; do says out "  $name:"; done
says out "  cause-404:"
sed -e '/^faults:/,$d' small.yaml >mine.yaml
cat out >>mine.yaml
expect 0 "names in a scenario" "$NINES" validate mine.yaml --explain --set faults.停电.duration=5h
for name in $names; do says out "faults.$name"; done
expect 0 "names in CSV" "$NINES" run mine.yaml --method exact --format csv -o mine.h5
for name in $names; do says out "downtime.share.$name"; done
expect 0 "names from an HDF5 file" "$NINES" run mine.h5 --format csv
for name in $names; do says out "downtime.share.$name"; done
sed 's/name: small/name: 停电🔥/' mine.yaml >named.yaml
expect 0 "a name in JUnit" "$NINES" run named.yaml --method exact --format junit
says out 'name="停电🔥"'
cat >sweep.yaml <<YAML
apiVersion: nines/v1
kind: Sweep
metadata: {name: sweep}
scenario: mine.yaml
axes:
  faults.停电.duration: [1h, 4h 30m]
  metadata.question: ["=1+1", "@SUM(A1)", "Отключение 🔥"]
YAML
expect 0 "names and formulas in a sweep" "$NINES" sweep sweep.yaml --method exact --format csv
says out "faults.停电.duration"
says out "4h 30m,Отключение 🔥,"
says out "1h,'=1+1,"
says out "1h,'@SUM(A1),"

# A control character other than a line break. 'tr' works on bytes, so that the characters beyond ASCII stay.
controls() { LC_ALL=C tr -d '\n\040-\176\200-\377' <"$1" | wc -c; }
no_commands() {
  [ "$(controls "$1")" -eq 0 ] || fail "$2 prints a control character"
  grep -Eq '^[[:space:]]*::[a-z]+.*::|##\[' "$1" && fail "$2 prints a command for a CI system"
}
evil='\n::error::pwned\n  ::error::pwned ##[error]pwned \e[31m\x7f'
cat >evil.yaml <<YAML
metadata: {name: "x$evil", question: "::error::pwned$evil"}
::error file=x::pwned: 1
YAML
expect 3 "an invalid scenario" "$NINES" validate evil.yaml
no_commands out "validate"
no_commands err "validate"
sed "s|^metadata:.*|metadata: {name: x, question: \"::error::pwned$(printf %s "$evil" | sed 's/\\/\\\\/g')\"}|" small.yaml >evil.yaml
for format in table csv markdown junit; do
  expect 0 "an evil question as $format" "$NINES" run evil.yaml --method exact --format $format
  no_commands out "run --format $format"
done
expect 0 "an evil question, explained" "$NINES" validate evil.yaml --explain
no_commands out "validate --explain"
expect 8 "an evil name of a file" "$NINES" run "$(printf 'no\n::error::pwned')"
no_commands err "run"

finish
