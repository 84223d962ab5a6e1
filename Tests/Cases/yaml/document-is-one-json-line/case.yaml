# Each document is one line of JSON.
- run: logtriage yaml ./good.yaml
  status: 0
  output:
    is: |
      {"a":[1,"x"]}
      ["b"]
  errors:
    is: ""
