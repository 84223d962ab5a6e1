product: victoriametrics
images: [victoriametrics/victoria-metrics, victoriametrics/vmagent, victoriametrics/vmalert]
repository: https://github.com/VictoriaMetrics/VictoriaMetrics
data:
  - {path: /victoria-metrics-data, note: as given in -storageDataPath}
rules:
  - match: 'started VictoriaMetrics in'
    role: ready
  - match: 'cannot acquire lock on file "{file}"'
    class: data-locked
    object: '{file}'
    meaning: Another server uses the same data folder.
    fix: Let only one container mount it.
    source: VictoriaMetrics/VictoriaMetrics lib/fs @b7ef6cc3
