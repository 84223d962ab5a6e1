product: victorialogs
images: [victoriametrics/victoria-logs]
ready:
  - 'started VictoriaLogs in'
refuses:
  - says: '-retentionPeriod cannot be smaller than a day; got {value}'
    class: setting-invalid
    object: '-retentionPeriod'
    means: The time to keep logs is too short.
    fix: Give -retentionPeriod=1d or more.
    source: VictoriaMetrics/VictoriaLogs app/vlstorage/main.go @7c0626e0
  - says: 'cannot create directory: {cause}'
    class: path-not-permitted
    object: '-storageDataPath'
    means: The data folder cannot be written.
    fix: Mount a folder that the user of the container may write, and name it in -storageDataPath.
    source: VictoriaMetrics/VictoriaLogs vendor/github.com/VictoriaMetrics/VictoriaMetrics/lib/fs @7c0626e0
  - says: 'cannot write data to "{file}": {cause}'
    class: disk-full
    object: '-storageDataPath'
    means: The disk is full or read-only.
    fix: Enlarge the disk. -retention.maxDiskSpaceUsageBytes limits the size, but deletes the oldest days of logs.
    source: VictoriaMetrics/VictoriaLogs vendor/github.com/VictoriaMetrics/VictoriaMetrics/lib/fs @7c0626e0
  - says: 'indexdb directory {path} is missing, but datadb directory'
    class: data-damaged
    object: '{path}'
    means: A part of one day was lost.
    fix: Restore the folder of this day from a backup.
    source: VictoriaMetrics/VictoriaLogs lib/logstorage/partition.go @7c0626e0
harmless:
  - says: 'this could happen if VictoriaLogs shuts down uncleanly'
    why: It mends this itself.
data:
  - {path: /victoria-logs-data, uid: 0, note: 'as given in -storageDataPath'}
