product: patroni
images: [ghcr.io/zalando/spilo-17, ghcr.io/zalando/spilo-16, ghcr.io/zalando/spilo-15, registry.opensource.zalan.do/acid/spilo, patroni]
repository: https://github.com/patroni/patroni
rules:
  - match: 'no action. I am'
    role: ready
  - class: connection-refused
    match:
      - 'Failed to get list of machines from {url}: {cause}'
      - 'Request to server {url} failed: {cause}'
    object: etcd
    meaning: etcd does not answer, so no leader can be chosen.
    fix: Start etcd first, and use its service name in PATRONI_ETCD3_HOSTS or ETCD3_HOSTS.
    source: patroni/patroni patroni/dcs/etcd.py @de6b22c8
  - match: 'system ID mismatch, node {node} belongs to a different cluster: {id} != {other}'
    class: cluster-membership
    object: '{node}'
    meaning: This node's data folder was created by a different cluster from the one recorded in the configuration store.
    fix: Find out which data is the right one, and copy both folders before anything else; then give the new cluster a scope of its own.
    source: patroni/patroni patroni/ha.py @de6b22c8
  - match: "Can't start; there is already a node named '{node}' running"
    class: cluster-membership
    object: '{node}'
    meaning: Two containers have the same name in the cluster.
    fix: Give each its own PATRONI_NAME and hostname.
    source: patroni/patroni patroni/__main__.py @de6b22c8
  - match: 'No initialize key in DCS and PostgreSQL is running as replica, aborting start'
    class: cluster-membership
    meaning: The cluster's configuration store (DCS) is empty, and this node was a replica.
    fix: Start the node that was the primary first.
    source: patroni/patroni patroni/ha.py @de6b22c8
  - match: 'Error when fetching backup: pg_basebackup exited with code={code}'
    class: wrong-credentials
    object: replication
    meaning: A replica could not copy the leader; the line above says why, usually the password or pg_hba.conf.
    fix: Give all nodes the same replication password and allow the user in pg_hba.
    source: patroni/patroni patroni/postgresql/bootstrap.py @de6b22c8
  - match: 'post_init script {script} returned non-zero code {code}'
    class: setting-invalid
    object: post_init
    meaning: The post_init script failed on the first start, so the new cluster was discarded.
    fix: 'Correct {script}.'
    source: patroni/patroni patroni/postgresql/bootstrap.py @de6b22c8
  - match: 'Etcd3 authentication failed: {cause}'
    class: protocol-mismatch
    object: etcd
    meaning: etcd refuses the user or password.
    fix: Correct PATRONI_ETCD3_USERNAME and PATRONI_ETCD3_PASSWORD.
    source: patroni/patroni patroni/dcs/etcd3.py @de6b22c8
