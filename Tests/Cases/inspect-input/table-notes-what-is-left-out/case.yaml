# The table has a line for each file and a note for each part left out.
- run: logtriage inspect-input .
  status: 3
  output:
    is: |
      file        bytes  lines  records  format
      a-json.log    145      3        2  json-file
          145 bytes: 131 read, 14 damaged
          from 2026-11-23T00:00:01.500Z to 2026-11-23T00:00:02Z
          14 bytes at offset 66 left out: half an entry of the json-file driver
      empty.log       0      0        0  empty
      total         145      3        2
          145 bytes: 131 read, 14 damaged
  errors:
    is: ""
