product: etcd
images: [quay.io/coreos/etcd, gcr.io/etcd-development/etcd, bitnami/etcd, bitnamilegacy/etcd]
ready:
  - 'ready to serve client requests'
  - 'serving client traffic insecurely'
refuses:
  - says: 'etcdserver: mvcc: database space exceeded'
    class: disk-full
    object: '--quota-backend-bytes'
    means: The store reached its own limit and takes no more writes.
    fix: Raise --quota-backend-bytes, or compact (which drops old revisions) and defragment. In both cases, then run `docker compose -f {compose-file} exec {service} etcdctl alarm disarm`
    source: etcd-io/etcd api/v3rpc/rpctypes/error.go @c34dc7ee
  - says: 'request cluster ID mismatch'
    class: cluster-membership
    object: cluster ID
    means: Two members belong to different clusters. Healthy members log this too, when the odd one calls them.
    fix: Compare the cluster ID of all members (etcdctl endpoint status -w json) and save a snapshot of the cluster that holds your data. Replace only the member whose ID differs from that one.
    source: etcd-io/etcd server/etcdserver/api/rafthttp/http.go @c34dc7ee
  - says: 'couldn''t find local name "{name}" in the initial cluster configuration'
    class: setting-invalid
    object: '{name}'
    means: The name of this member is not in the list of members.
    fix: Use the same name in --name and --initial-cluster.
    source: etcd-io/etcd server/config/config.go @c34dc7ee
  - says: 'missing from --initial-advertise-peer-urls'
    class: setting-invalid
    object: '--initial-advertise-peer-urls'
    means: The address of this member differs between two options.
    fix: Write the same address in --initial-cluster and --initial-advertise-peer-urls.
    source: etcd-io/etcd server/config/config.go @c34dc7ee
  - says: 'cannot access data directory'
    class: path-not-permitted
    object: '--data-dir'
    means: The data folder cannot be written.
    fix: Let the user of the container (1001 in the Bitnami images) write the data folder. If the line asks for another file permission, set mode 700.
    source: etcd-io/etcd server/etcdserver/bootstrap.go @c34dc7ee
  - says: 'expected IP in URL for binding'
    class: setting-invalid
    object: '--listen-client-urls'
    means: A name stands where only an address is taken.
    fix: Use 0.0.0.0 in the --listen options, and names only in the --advertise options.
    source: etcd-io/etcd server/embed/config.go @c34dc7ee
  - says: 'data-dir used by this member must be removed'
    class: cluster-membership
    object: '--data-dir'
    means: This member was taken out of the cluster.
    fix: Check with etcdctl member list on another member that this one was removed and that the others are healthy. Only then move its data folder aside, and add it again with member add.
    source: etcd-io/etcd server/etcdserver/server.go @c34dc7ee
  - says: 'failed to recover v3 backend from snapshot'
    class: data-damaged
    object: '--data-dir'
    means: The store is damaged, mostly after a hard stop.
    fix: Copy the data folder first. If the other members are healthy, replace this one; otherwise restore a snapshot, which loses later writes.
    source: etcd-io/etcd server/etcdserver/bootstrap.go @c34dc7ee
harmless:
  - says: 'apply request took too long'
    why: The disk or the processor is slow for a moment.
data:
  - {path: /var/lib/etcd, uid: 0, note: 'the working directory; without --data-dir the data is in NAME.etcd below it'}
  - {path: /bitnami/etcd, uid: 1001, note: Bitnami images}
