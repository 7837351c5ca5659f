# A bracket that is never closed.
metadata: {name: x, list: [a
# expect: 3:1: not valid YAML: a '[' without its ']'
