# A file that works has no finding.
- run: logtriage compose check ./plain/c.yaml
  status: 0
  output:
    begins: "nothing to report\n"
- run: logtriage compose check ./restarting/c.yaml
  status: 0
  errors:
    is: ""
