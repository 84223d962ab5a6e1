# Only replicas keep their numbers, in one file or in a file each.
- run: logtriage view ./one-file
  output:
    is: |
      api-1 | one
      api-2 | two
      db    | three
- run: logtriage view ./file-each
  output:
    is: |
      api-1 | one
      api-2 | two
      db    | three
