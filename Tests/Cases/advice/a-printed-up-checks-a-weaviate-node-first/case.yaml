# Saved files cannot show what a container holds outside its volumes.
- run: logtriage fix .
  output:
    has: "--check && docker compose"
