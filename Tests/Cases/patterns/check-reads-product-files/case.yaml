# `patterns check` validates the classes in a product file.
- run: logtriage patterns check ./valid/Patterns
  output:
    has: "0 signatures, 0 causes, 1 products, 1 other rules, no problems\n"
- run: logtriage patterns check ./invalid/Patterns
  output:
    has: 'refuses.yaml:3: class: "no-such-class" is none of '
