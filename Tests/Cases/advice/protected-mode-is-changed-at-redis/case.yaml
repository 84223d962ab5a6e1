# Recreating only the client would leave Redis without its new password.
- run: logtriage ./protected.log --width 200
  output:
    has: [Give Redis a password, recreate Redis and its clients]
    lacks: [listens on 127.0.0.1, recreate till]
