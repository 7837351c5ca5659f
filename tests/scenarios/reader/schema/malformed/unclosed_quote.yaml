# A quotation mark without its partner.
metadata:
  name: "x
# expect: 3:9: a quotation mark is never closed
