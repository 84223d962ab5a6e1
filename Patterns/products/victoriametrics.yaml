product: victoriametrics
images: [victoriametrics/victoria-metrics, victoriametrics/vmagent, victoriametrics/vmalert]
ready:
  - 'started VictoriaMetrics in'
refuses:
  - says: 'cannot acquire lock on file "{file}"'
    class: data-locked
    object: '{file}'
    means: Another server uses the same data folder.
    fix: Let only one container mount it.
    source: VictoriaMetrics/VictoriaMetrics lib/fs @b7ef6cc3
data:
  - {path: /victoria-metrics-data, note: as given in -storageDataPath}
