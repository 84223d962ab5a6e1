title: 'The space alarm of etcd was disarmed'
severity: info
match: 'alarm disarmed action:DEACTIVATE {}alarm:NOSPACE'
proves: 'etcd accepts writes again, unless it raises the alarm again.'
source: 'etcd-io/etcd etcdserver/apply.go, and a repair of 3.4'
examples:
  match:
    - '2026-01-05 10:00:00.000000 I | etcdserver: alarm disarmed action:DEACTIVATE memberID:1 alarm:NOSPACE '
  no-match:
    - '2026-01-05 10:00:00.000000 I | etcdserver: alarm disarmed action:DEACTIVATE memberID:1 alarm:CORRUPT '
