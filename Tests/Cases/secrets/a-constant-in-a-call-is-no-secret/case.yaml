# A traceback quotes the name of a constant; the same words as a setting's value are a secret.
- run: logtriage view ./call.log
  output:
    has: STORE_SECRET_KEY is not set
- run: logtriage view ./setting.log
  output:
    lacks: SUPER_SECRET_KEY
