# A finding about two passwords prints neither.
- run: logtriage compose check ./c.yaml --format json
  status: 1
  output:
    lacks: [right-one, wrong-one]
- run: logtriage compose check ./c.yaml --format=terminal --all
  status: 1
  output:
    lacks: [right-one, wrong-one]
