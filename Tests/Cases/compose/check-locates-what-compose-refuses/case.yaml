# Each kind of mistake that Compose refuses is found with its location.
- run: logtriage compose check ./undeclared-volume/compose.yaml
  status: 1
  output:
    begins: "compose.yaml:1:36: error: "
  errors:
    is: ""
- run: logtriage compose check ./duplicate-key/compose.yaml
  status: 1
  output:
    begins: "compose.yaml:4:5: error: "
  errors:
    is: ""
- run: logtriage compose check ./wrong-type/compose.yaml
  status: 1
  output:
    begins: "compose.yaml:4:5: error: "
  errors:
    is: ""
- run: logtriage compose check ./missing-env-file/compose.yaml
  status: 1
  output:
    begins: "compose.yaml:4:5: error: "
  errors:
    is: ""
- run: logtriage compose check ./unknown-key/compose.yaml
  status: 1
  output:
    begins: "compose.yaml:3:1: error: "
  errors:
    is: ""
- run: logtriage compose check ./open-bracket/compose.yaml
  status: 1
  output:
    begins: "compose.yaml:2:6: error: "
  errors:
    is: ""
