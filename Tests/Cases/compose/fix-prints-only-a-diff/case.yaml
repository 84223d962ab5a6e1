# `compose fix` prints a diff and nothing else.
- run: logtriage compose fix ./stack/compose.yaml --set a.RAFT_JOIN=n1,n2 --set=b.c.mem_limit=1g --unset a.OWN
  status: 0
  output:
    is: |
      --- a/compose.yaml
      +++ b/compose.yaml
      @@ -5,6 +5,7 @@
           image: x:${TAG}
           environment:
             <<: *env
      -      OWN: ${NOWHERE}
      +      RAFT_JOIN: n1,n2
         b.c:
           image: y
      +    mem_limit: 1g
