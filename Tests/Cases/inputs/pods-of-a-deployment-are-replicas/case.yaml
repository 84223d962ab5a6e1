# stern's prefix names the container; one of the same name in another workload is another service.
- run: logtriage view ./pods.log --json --service web
  output:
    has: ['"replica":"till-6c7d5f9b8-bq2zx/web"', '"replica":"till-6c7d5f9b8-k7w4n/web"']
    lacks: [third, "›"]
- run: logtriage view ./pods.log --json --grep third
  output:
    has: '"service":"mail.web"'
