# Nothing but a word.
scenario
# expect: 2:1: expected a map, '{key: value}' or lines of 'key: value'
