product: victorialogs
images: [victoriametrics/victoria-logs]
data:
  - {path: /victoria-logs-data, uid: 0, note: 'as given in -storageDataPath'}
rules:
  - match: 'started VictoriaLogs in'
    role: ready
  - match: '-retentionPeriod cannot be smaller than a day; got {value}'
    class: setting-invalid
    object: '-retentionPeriod'
    meaning: The time to keep logs is too short.
    fix: Give -retentionPeriod=1d or more.
    source: VictoriaMetrics/VictoriaLogs app/vlstorage/main.go @7c0626e0
  - match: 'cannot create directory: {cause}'
    class: path-not-permitted
    object: '-storageDataPath'
    meaning: The data folder cannot be written.
    fix: Mount a folder that the user of the container may write, and name it in -storageDataPath.
    source: VictoriaMetrics/VictoriaLogs vendor/github.com/VictoriaMetrics/VictoriaMetrics/lib/fs @7c0626e0
  - match: 'cannot write data to "{file}": {cause}'
    class: disk-full
    object: '-storageDataPath'
    meaning: The disk is full or read-only.
    fix: Enlarge the disk. -retention.maxDiskSpaceUsageBytes limits the size, but deletes the oldest days of logs.
    source: VictoriaMetrics/VictoriaLogs vendor/github.com/VictoriaMetrics/VictoriaMetrics/lib/fs @7c0626e0
  - match: 'indexdb directory {path} is missing, but datadb directory'
    class: data-damaged
    object: '{path}'
    meaning: A part of one day was lost.
    fix: Restore the folder of this day from a backup.
    source: VictoriaMetrics/VictoriaLogs lib/logstorage/partition.go @7c0626e0
  - match: 'this could happen if VictoriaLogs shuts down uncleanly'
    role: noise
    meaning: It repairs this itself.
