# `compare` names a changed password and hides its values.
- run: logtriage compare ./a ./b --format terminal
  output:
    has: POSTGRES_PASSWORD
    lacks: Kx93
- run: logtriage compare ./a ./b --format markdown
  output:
    has: POSTGRES_PASSWORD
    lacks: Kx93
- run: logtriage compare ./a ./b --format json
  output:
    has: POSTGRES_PASSWORD
    lacks: Kx93
