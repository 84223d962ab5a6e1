# An error names file, line and column.
- run: logtriage yaml ./bad.yaml
  status: 3
  output:
    is: ""
  errors:
    is: |
      bad.yaml:2:2: a tab is used for indentation; indent with spaces
