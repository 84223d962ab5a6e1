# JSON has the notes too.
- run: logtriage compose check ./c.yaml --format=json
  output:
    has: [compose/variable-unset, compose/not-checked]
  errors:
    is: ""
