# The title of an incident ends with its error; the quoted line keeps the rest.
- run: logtriage ./edge.log --format markdown
  first-line:
    has: by zone "perip"
    lacks: "client:"
