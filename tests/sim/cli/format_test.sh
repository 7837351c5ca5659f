#!/bin/sh
# The page scenarios/guide/format.md must be what the program prints. Its links must lead to sections, and its examples must be valid.
# NINES_REGENERATE=1 writes the page again.
. "$(dirname "$0")/common.sh"
page=${NINES_SOURCE_DIR:?the source tree}/scenarios/guide/format.md

expect 0 "the page" "$NINES" schema --format markdown
cp out printed
[ "${NINES_REGENERATE:-}" != 1 ] || cp printed "$page"
diff "$page" printed >out || fail "format.md shows (<) another format than the program prints (>); NINES_REGENERATE=1 corrects it"

sed -n 's/^##* //p' printed | tr '[:upper:] ' '[:lower:]-' | tr -cd 'a-z0-9_\n-' | sort >anchors
[ -z "$(uniq -d anchors)" ] || fail "several sections are called $(uniq -d anchors)"
grep -o '](#[^)]*)' printed | sed 's/^](#//; s/)$//' | sort -u >links
[ "$(wc -l <links)" -ge 40 ] || fail "only $(wc -l <links) links are found"
[ -z "$(comm -23 links anchors)" ] || fail "no section is called $(comm -23 links anchors)"

# Each example is a part of a scenario. It is merged into the first example, and the result must be valid.
python3 -c 'import yaml' 2>/dev/null || { echo "The examples are not checked: python3 has no yaml."; finish; }
printf 'start,end,element,cause,System\n01/31/2020 10:00,01/31/2020 12:00,n1,power,18\n02/15/2022 10:00,02/15/2022 12:00,n2,disk,18\n' >log.csv
python3 - <<'END' || fail "the examples cannot be read"
import yaml

def completed(base, part):
    """Nodes instead of values, so that each scalar is written as it was."""
    keys = {key.value for key, _ in part.value}
    known = {key.value: value for key, value in base.value}
    both = lambda key, value: key.value != "load" and isinstance(value, yaml.MappingNode) and isinstance(known.get(key.value), yaml.MappingNode)
    rest = [(key, value) for key, value in base.value if key.value not in keys]
    return yaml.MappingNode(base.tag, rest + [(key, completed(known[key.value], value) if both(key, value) else value) for key, value in part.value])

blocks = open("printed").read().split("```yaml\n")[1:]
first = yaml.compose(blocks[0].split("```")[0])
for number, block in enumerate(blocks):
    with open(f"example{number:02}.yaml", "w") as out:
        out.write(yaml.serialize(completed(first, yaml.compose(block.split("```")[0]))))
END
[ "$(ls example*.yaml | wc -l)" -ge 20 ] || fail "only $(ls example*.yaml | wc -l) examples are found"
for example in example*.yaml; do expect 0 "$example" "$NINES" validate --no-enforce "$example"; done
expect 0 "the first example" "$NINES" validate example00.yaml
silent err
finish
