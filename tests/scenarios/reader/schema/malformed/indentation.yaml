# An indentation that goes astray.
metadata:
    name: x
  question: y
# expect: 4:3: not valid YAML: the indentation changes within a map
