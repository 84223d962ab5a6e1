# Two outages have the same message of nginx, and each is told with its own port.
- run: logtriage ./edge.log --format markdown
  output:
    has: ['172.20.0.4:3000', '172.20.0.4:3001']
