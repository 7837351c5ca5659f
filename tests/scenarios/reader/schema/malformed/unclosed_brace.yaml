# A brace that is never closed.
metadata: {name: x
# expect: 3:1: not valid YAML: a '{' without its '}'
