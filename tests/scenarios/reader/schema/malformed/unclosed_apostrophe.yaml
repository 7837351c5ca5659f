# A quotation mark without its partner, with a doubled one inside.
metadata:
  name: 'it''s
# expect: 3:9: a quotation mark is never closed
