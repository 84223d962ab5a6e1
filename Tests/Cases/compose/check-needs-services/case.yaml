# A file without services is a finding.
- run: logtriage compose check ./only-version/compose.yaml
  status: 1
  output:
    has: compose/no-services
  errors:
    is: ""
- run: logtriage compose check ./empty-file/compose.yaml
  status: 1
  output:
    has: compose/no-services
  errors:
    is: ""
- run: logtriage compose check ./empty-services/compose.yaml
  status: 1
  output:
    has: compose/no-services
  errors:
    is: ""
- run: logtriage compose check ./list/compose.yaml
  status: 1
  output:
    has: compose/no-services
  errors:
    is: ""
