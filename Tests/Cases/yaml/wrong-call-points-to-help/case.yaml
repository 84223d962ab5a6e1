# A wrong call says where help is.
- run: logtriage yaml
  status: 2
  output:
    is: ""
  errors:
    has: "see logtriage yaml --help\n"
- run: logtriage yaml ./good.yaml ./bad.yaml
  status: 2
  output:
    is: ""
  errors:
    has: "see logtriage yaml --help\n"
- run: logtriage yaml ./good.yaml --tree
  status: 2
  output:
    is: ""
  errors:
    has: "see logtriage yaml --help\n"
