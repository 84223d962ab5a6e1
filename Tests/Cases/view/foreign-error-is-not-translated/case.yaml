# An error in another language is chosen and shown as written.
- run: logtriage view . --errors
  output:
    is: |
      a | open /data/x: Keine Berechtigung
