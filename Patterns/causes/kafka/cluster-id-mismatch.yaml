title: "Kafka's data is from another cluster or broker"
explanation: >-
  The cluster or broker id in meta.properties on the volume differs from the one in the broker's
  settings. The cluster id can also differ from ZooKeeper's, if ZooKeeper lost its volume.
class: cluster-membership
applies-to: kafka
evidence:
  - {finding: kafka/cluster-id-mismatch, decisive: true, expected: true}
  - {finding: kafka/broker-id-mismatch, counts: 2}
  - {finding: compose/kafka-cluster-id-differs, counts: 2}
  - {finding: container/restart-loop, counts: 0}
requires:
  - kafka/cluster-id-mismatch
  - kafka/broker-id-mismatch
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{kafka.exec} printenv CLUSTER_ID'
  why: 'this command shows the configured cluster id'
remedy:
  title: 'Use the cluster id that is stored in the data'
  danger: >-
    Do not delete meta.properties or the volume if you still need the topics.
  steps:
    - do: 'Set CLUSTER_ID to the id that is stored in the data'
      set: {environment.CLUSTER_ID: '{found.stored}'}
      of: kafka
      otherwise:
        do: 'Check which id the data has, and set CLUSTER_ID to it on all brokers'
        command: "{kafka.run:sh} -c 'cat /dev/null $(find / -name meta.properties -not -path \"/proc/*\" 2>/dev/null)'"
    - do: 'Recreate the container; the volume is kept'
      operation: recreate
      of: kafka
      check: '{kafka.logs}'
      expect: 'started'
source: 'see the sources of its signatures and checks'
