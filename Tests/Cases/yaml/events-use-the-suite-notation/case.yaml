# Events have the notation of the YAML test suite, wherever the option stands.
- run: logtriage yaml ./good.yaml --events
  status: 0
  output:
    is: |
      +STR
      +DOC
      +MAP
      =VAL :a
      +SEQ []
      =VAL :1
      =VAL :x
      -SEQ
      -MAP
      -DOC
      +DOC ---
      +SEQ
      =VAL :b
      -SEQ
      -DOC
      -STR
- run: logtriage yaml --events ./good.yaml
  status: 0
  output:
    is: |
      +STR
      +DOC
      +MAP
      =VAL :a
      +SEQ []
      =VAL :1
      =VAL :x
      -SEQ
      -MAP
      -DOC
      +DOC ---
      +SEQ
      =VAL :b
      -SEQ
      -DOC
      -STR
