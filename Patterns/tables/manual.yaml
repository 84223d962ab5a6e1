# The manual page in man(7) macros. Its commands are made from their syntax and help.yaml.
- |
  .TH LOGTRIAGE 1 "" "logtriage {version}" "User Commands"
  .SH NAME
  logtriage \- find what is broken in a Docker stack, why, and how to fix it
  .SH SYNOPSIS
  .B logtriage
  .I COMMAND
  .RI [ options ]
  .SH DESCRIPTION
  Reads container logs, bundles, API responses and compose files. Reports what is broken, the
  likely cause, how certain it is, and any evidence against it. Also shows what to change in the
  compose file, and how to apply the change without losing data.
  .SH COMMANDS
  {commands}
  .SH EXIT STATUS
  .TP
  0
  nothing was found, or the command succeeded
  .TP
  1
  something is broken or unexplained
  .TP
  2
  usage error
  .TP
  3
  input was missing, unreadable or damaged; the result may be incomplete
  .SH ENVIRONMENT
  .TP
  COMPOSE_ENV_FILES
  the default of \-\-env\-file, as in docker compose
  .TP
  LOGTRIAGE_ASK
  the default command for asking a language model
  .TP
  LOGTRIAGE_DOCKER
  the program to run in place of docker
  .TP
  LOGTRIAGE_NO_REMEMBER
  if 1, known good configurations and incidents are not saved
  .TP
  LOGTRIAGE_PATTERNS
  a folder of rules and causes that replace the built-in ones
  .TP
  LOGTRIAGE_TIMEZONE
  the default of \-\-timezone; with local, TZ or /etc/localtime gives the zone
  .TP
  WEAVIATE_API_KEY, WEAVIATE_TOKEN
  the API key or token for Weaviate nodes
  .TP
  NO_COLOR, CLICOLOR_FORCE, TERM, COLUMNS
  colour and width of the terminal report
  .TP
  SOURCE_DATE_EPOCH
  the creation time to put in a report, in seconds since 1970
  .SH FILES
  .TP
  Patterns/
  rules and causes as YAML files; Patterns/README.md describes the format
