# Only api has the mount.
- run: logtriage ./api.log ./compose.yaml
  first-line:
    has: mount
- run: logtriage ./web.log ./compose.yaml
  status: 1
  output:
    lacks: ["./api:/app"]
