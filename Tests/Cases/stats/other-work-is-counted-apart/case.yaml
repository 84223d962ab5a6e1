# A report counts queries, outgoing calls and lines without a status apart from requests.
- run: logtriage ./query --format markdown
  output:
    has: 1 request, none failed; 1 logged query of up to 2.0s
- run: logtriage ./call --format markdown
  output:
    has: 1 request, none failed; 1 outgoing call
- run: logtriage ./no-status --format markdown
  output:
    has: 1 request, none failed; 1 request line without
