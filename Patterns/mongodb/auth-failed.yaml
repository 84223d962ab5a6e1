title: 'MongoDB refuses a login, or requires one'
severity: error
match:
  - 'MongoServerError: Authentication failed'
  - 'bad auth : Authentication failed'
  - 'AuthenticationFailed: SCRAM authentication failed'
  - 'pymongo.errors.OperationFailure: Authentication failed'
  - 'UserNotFound: Could not find user'
  - 'requires authentication'
in: text
source: 'mongodb/mongo src/mongo'
examples:
  match:
    - 'MongoServerError: Authentication failed.'
    - 'MongoServerError: bad auth : Authentication failed'
    - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Authentication failed", "attr": {"error": "AuthenticationFailed: SCRAM authentication failed, storedKey mismatch"}}'
    - 'pymongo.errors.OperationFailure: Authentication failed., full error: {''ok'': 0.0, ''code'': 18}'
    - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Authentication failed", "attr": {"error": "UserNotFound: Could not find user \"shop\" for db \"admin\""}}'
    - 'MongoServerError: command find requires authentication'
  no-match:
    - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'
