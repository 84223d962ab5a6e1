# Grouping by a secret shows it only with --no-redact.
- run: logtriage stats . --by password
  output:
    lacks: Kx93
- run: logtriage stats . --by password --no-redact
  output:
    has: Kx93
