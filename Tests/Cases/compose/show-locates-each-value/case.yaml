# `compose show` says where each value comes from, as text and as JSON.
- run: logtriage compose show ./stack/compose.yaml --service a
  status: 0
  output:
    is: |
      a  # compose.yaml:4
        image: x:7             # compose.yaml:5, written x:${TAG}
        environment.OWN:       # compose.yaml:8, written ${NOWHERE}
        environment.SHARED: 1  # compose.yaml:2 (&env)
  errors:
    is: |
      stack/compose.yaml:8: the variable NOWHERE is not set; compose uses an empty string
- run: logtriage compose show ./stack/compose.yaml --service=a --format=json
  status: 0
  output:
    has: ['"anchor" : "env"', '"unset" : [']
  errors:
    is: ""
