title: 'MongoDB cannot write its data or socket file'
severity: error
match:
  - 'Attempted to create a lock file on a read-only directory'
  - 'Permission denied: "/data/'
  - 'Failed to unlink socket file'
in: text
source: 'mongodb/mongo src/mongo'
examples:
  match:
    - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "DBException in initAndListen, terminating", "attr": {"error": "IllegalOperation: Attempted to create a lock file on a read-only directory: /data/db"}}'
    - 'boost::filesystem::status: Permission denied: "/data/db/journal"'
    - '{"t": {"$date": "2026-01-05T10:00:00.000+00:00"}, "s": "E", "c": "STORAGE", "id": 20557, "ctx": "initandlisten", "msg": "Failed to unlink socket file", "attr": {"path": "/tmp/mongodb-27017.sock", "error": "Operation not permitted"}}'
  no-match:
    - '{"t":{"$date":"2026-01-05T10:00:00.000+00:00"},"s":"I","c":"CONTROL","id":23403,"ctx":"initandlisten","msg":"Build Info"}'
