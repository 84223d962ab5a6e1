title: 'etcd reached its backend quota'
explanation: >-
  The database has reached etcd's own size limit, so all writes fail although the disk has room.
  They fail with "mvcc: database space exceeded" until you clear the alarm.
class: disk-full
applies-to: etcd
evidence:
  - {finding: etcd/space-exceeded, decisive: true, expected: true}
  - {finding: compose/etcd-quota-small, counts: 2}
requires:
  - etcd/space-exceeded
over-when: [etcd/alarm-disarmed]
risk-when:
  - finding: compose/etcd-quota-small
    explanation: >-
      The storage quota of {compose/etcd-quota-small} (quota-backend-bytes) is small; etcd refuses writes when it is
      reached
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
confused-with:
  - cause: docker/volume-full
    title: 'a full disk'
    because: 'the limit is etcd''s own quota'
    when: [etcd/space-exceeded]
next-check:
  command: '{etcd.exec} etcdctl endpoint status -w table'
  why: 'compare DB SIZE with the quota'
remedy:
  title: 'Compact and defragment etcd, then raise the quota and clear the alarm'
  danger: >-
    A member does not respond while it defragments, so defragment one member at a time. Compaction
    permanently deletes the old revisions of all keys.
  apply-fixes-of: [compose/etcd-quota-small]
  steps:
    - do: 'Drop the old revisions of each key'
      command: |-
        revision=$({etcd.exec} etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | head -1 | grep -o '[0-9]*')
        {etcd.exec} etcdctl compact "${revision:-1}"
    - do: 'Defragment to free the space'
      command: '{etcd.exec} etcdctl defrag'
    - do: 'Raise the quota to 8 GiB'
      set: {environment.ETCD_QUOTA_BACKEND_BYTES: '8589934592'}
      of: etcd
    - do: 'Recreate the container; the volume is kept'
      operation: recreate
      of: etcd
    - do: 'Clear the alarm, so that etcd accepts writes again'
      command: '{etcd.exec} etcdctl alarm disarm'
      check: '{etcd.exec} etcdctl alarm list'
      expect: 'no output'
source: 'see the sources of its signatures and checks'
