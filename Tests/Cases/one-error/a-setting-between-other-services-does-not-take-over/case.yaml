# site calls orders on the wrong port. That explains an error of site, and none of kafka.
- run: logtriage ./kafka_logs.txt
  status: 1
  first-line:
    has: kafka
    lacks: ["7000", site]
- run: logtriage ./site_logs.txt
  status: 1
  output:
    has: "7050"
