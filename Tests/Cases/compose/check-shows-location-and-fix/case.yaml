# A fault is shown with its location and its fix.
- run: logtriage compose check ./stack/compose.yaml
  status: 1
  output:
    has:
      - "compose.yaml:7: error: "
      - "    compose/credentials-differ\n"
      - "    set app.environment.DB_PASSWORD to that of db.environment.POSTGRES_PASSWORD, in compose.yaml:4\n"
