# `patterns explain` names the rule that matches a line.
- run: logtriage patterns explain '{"msg":"entering leader state","leader":"Node at 10.0.0.2:8300 [Leader]"}'
  output:
    has: weaviate/raft/leader-elected
- run: logtriage patterns explain 'nothing that anybody knows'
  status: 1
  output:
    is: |
      no rule matches
      event    role: ordinary
