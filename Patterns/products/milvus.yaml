product: milvus
images: [milvusdb/milvus]
repository: https://github.com/milvus-io/milvus
data:
  - {path: /var/lib/milvus, note: with the volumes of etcd and minio; keep all three together}
rules:
  - match: 'Proxy successfully started'
    role: ready
  - match: 'find no available rootcoord, check rootcoord state'
    class: connection-refused
    object: etcd
    meaning: An internal component is not registered yet, as etcd is slow or unavailable; if it repeats for more than a minute the start failed.
    fix: Look at the log of etcd first; give it a fast disk.
    source: milvus-io/milvus#34821
  - match: '"retry func failed"] [retried={}] [error="Get \"http://{host}:{port}/{bucket}/?location=\": dial tcp {}:{}: connect: connection refused"]'
    class: connection-refused
    object: minio
    meaning: The object store does not listen at that port.
    fix: Use the container port 9000 in MINIO_ADDRESS, whatever is published.
    source: milvus-io/milvus#45688
  - match: 'disconnected from etcd and exited'
    class: peer-unreachable
    object: etcd
    meaning: 'The etcd lease expired because of a slow disk, a paused machine, or too little memory.'
    fix: Put etcd on a fast disk; let the service restart by itself.
    source: milvus-io/milvus#31175
