# When the clocks go back, --since takes the first occurrence of a time and --until the second.
- run: logtriage view . --timezone Europe/Berlin --since 02:15 --until 02:45
  output:
    is: |
      -- 2026-10-25 CEST
      02:30:00.000 web | summer
      -- 2026-10-25 CET
      02:30:00.000 web | winter
