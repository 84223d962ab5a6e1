# A clock that differs from the other applications' is shown to the millisecond.
- run: logtriage inspect-input .
  status: 0
  output:
    has:
      - "its own clock 0.250 s behind the engine's, 0.000 s behind the other files'\n"
      - "its own clock 7200.250 s behind the engine's, 7200.000 s behind the other files' (another time zone?)\n"
- run: logtriage inspect-input --format json .
  output:
    has: '"clockOffset":7200.250,"clockLines":5,"clockSkew":7200.000'
