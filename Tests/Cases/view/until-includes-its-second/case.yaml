# --until includes its whole second.
- run: logtriage view . --raw --until 10:00:01
  output:
    is: |
      early
