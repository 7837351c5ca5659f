# A character that begins no value.
metadata:
  name: @x
# expect: 3:9: not valid YAML: a value cannot start with this character; put the text in quotes
