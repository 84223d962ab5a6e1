a: [1, x]
--- # second
- b
