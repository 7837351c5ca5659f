# A list where the scenario must be.
- apiVersion: nines/v1
# expect: 2:1: expected a map, '{key: value}' or lines of 'key: value'
