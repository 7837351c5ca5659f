# A text that holds a colon, not in quotes.
metadata:
  name: x
  question: How long: days or hours?
# expect: 4:21: not valid YAML: unexpected ':'; a string that contains ': ' needs quotes
