# A server names a missing permission only after a login that has worked.
- run: logtriage ./no-permission
  output:
    lacks: [cannot log in, use the secret]
- run: logtriage ./refused
  output:
    has: use the secret that store expects
# The client's key may be one with fewer rights.
- run: logtriage ./master-key
  output:
    lacks: use the secret
# A dynamic user's key is in no list, and a backup has one action.
- run: logtriage ./dynamic-user
  output:
    has: [weaviate/permission-missing, manage_backups, restores]
    lacks: use the secret
- run: logtriage fix ./dynamic-user-refused
  output:
    lacks: [use the secret, '+      WEAVIATE_API_KEY']
