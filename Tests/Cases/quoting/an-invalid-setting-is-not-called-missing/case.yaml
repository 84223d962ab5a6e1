# Pydantic's first line is the same for missing and for invalid values.
- run: logtriage ./invalid.log --width 300
  status: 1
  output:
    has: BATCH_LIMIT
    lacks: [is not set, missing variable]
