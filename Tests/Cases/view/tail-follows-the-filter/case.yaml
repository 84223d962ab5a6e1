# --tail counts the records that the filter chose.
- run: logtriage view ./saved.log --raw --grep 'a ' --tail 0
  output:
    is: ""
- run: logtriage view ./saved.log --raw --grep 'a ' --tail 1
  output:
    is: |
      a 3
- run: logtriage view ./saved.log --raw --grep 'a ' --tail 9
  output:
    is: |
      a 1
      a 3
