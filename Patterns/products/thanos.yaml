product: thanos
images: [thanosio/thanos, quay.io/thanos/thanos, bitnami/thanos]
repository: https://github.com/thanos-io/thanos
rules:
  - match: 'msg="changing probe status" status=ready'
    role: ready
  - match: 'no external labels configured on Prometheus server, uniquely identifying external labels must be configured'
    class: setting-missing
    object: external_labels
    meaning: Prometheus has no external labels that uniquely identify its data.
    fix: 'Add global: external_labels: to prometheus.yml.'
    source: thanos-io/thanos cmd/thanos/sidecar.go @e103a81b
  - match: 'no external labels configured for receive, uniquely identifying external labels must be configured'
    class: setting-missing
    object: '--label'
    meaning: The receiver has no external labels that uniquely identify its data.
    fix: 'Add --label=''receive_replica="0"'' to the command.'
    source: thanos-io/thanos cmd/thanos/receive.go @e103a81b
  - match: 'Compaction needs to be disabled (storage.tsdb.min-block-duration = storage.tsdb.max-block-duration)'
    class: setting-invalid
    object: '--storage.tsdb.max-block-duration'
    meaning: Prometheus compacts its blocks before the sidecar has uploaded them.
    fix: Start Prometheus with both values at 2h.
    source: thanos-io/thanos cmd/thanos/sidecar.go @e103a81b
  - match: 'critical error detected; halting'
    class: data-damaged
    object: bucket
    meaning: The compactor found blocks that overlap or are broken, and stopped; the err field names them.
    fix: Run only one compactor for each bucket, and mark the named block with thanos tools bucket mark --marker=no-compact-mark.json.
    source: thanos-io/thanos cmd/thanos/compact.go @e103a81b
  - match: 'failed to fetch initial external labels. Is Prometheus running? Retrying'
    class: connection-refused
    object: '--prometheus.url'
    meaning: Prometheus does not answer.
    fix: Use its service name in --prometheus.url.
    source: thanos-io/thanos cmd/thanos/sidecar.go @e103a81b
  - match: 'raw resolution must be higher than the minimum block size after which 5m resolution downsampling will occur (40 hours)'
    class: setting-invalid
    object: '--retention.resolution-raw'
    meaning: The retention is too short for downsampling.
    fix: Raise it above 40 hours, or add --downsampling.disable.
    source: thanos-io/thanos cmd/thanos/compact.go @e103a81b
  - match: 'no supported bucket was configured, uploads will be disabled'
    role: noise
    meaning: It works for queries only.
