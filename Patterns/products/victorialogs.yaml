product: victorialogs
images: [victoriametrics/victoria-logs]
repository: https://github.com/VictoriaMetrics/VictoriaLogs
data:
  - {path: /victoria-logs-data, uid: 0, note: 'as given in -storageDataPath'}
rules:
  - match: 'started VictoriaLogs in'
    role: ready
  - match: '-retentionPeriod cannot be smaller than a day; got {value}'
    class: setting-invalid
    object: '-retentionPeriod'
    meaning: The log retention period is too short.
    fix: Set -retentionPeriod=1d or more.
    source: VictoriaMetrics/VictoriaLogs app/vlstorage/main.go @7c0626e0
    examples:
      match:
        - |
          victorialogs-1  | -retentionPeriod cannot be smaller than a day; got 12h
          victorialogs-1 exited with code 1
  - match: 'cannot create directory: {cause}'
    class: path-not-permitted
    object: '-storageDataPath'
    meaning: The data folder cannot be written.
    fix: >-
      Mount a folder that the container's user can write to, and set -storageDataPath to it. If logs are stored already,
      keep their folder and correct its owner: another one starts empty.
    source: VictoriaMetrics/VictoriaLogs vendor/github.com/VictoriaMetrics/VictoriaMetrics/lib/fs @7c0626e0
    examples:
      match:
        - |
          victorialogs-1  | cannot create directory: mkdir /victoria-logs-data: permission denied
          victorialogs-1 exited with code 1
  - match: 'cannot write data to "{file}": {cause}'
    class: disk-full
    object: '-storageDataPath'
    meaning: The disk is full or read-only.
    fix: Enlarge the disk. -retention.maxDiskSpaceUsageBytes limits the size, but deletes the oldest days of logs.
    source: VictoriaMetrics/VictoriaLogs vendor/github.com/VictoriaMetrics/VictoriaMetrics/lib/fs @7c0626e0
  - match: 'indexdb directory {path} is missing, but datadb directory'
    class: data-damaged
    object: '{path}'
    meaning: Part of one day's data was lost.
    fix: >-
      Stop the container and copy that day's folder. If its indexdb was moved or is on another mount, put it back. Only
      if it is gone, restore that day from a backup; logs added to it since the backup are lost.
    replaces-data: true
    source: VictoriaMetrics/VictoriaLogs lib/logstorage/partition.go @7c0626e0
    examples:
      match:
        - |
          victorialogs-1  | indexdb directory /vlogs/partitions/20260105/indexdb is missing, but datadb directory /vlogs/partitions/20260105/datadb exists
          victorialogs-1 exited with code 1
      no-match:
        - 'indexdb directory /data/main.db is missing, but datadb directory: No space left on device'
  - match: 'this could happen if VictoriaLogs shuts down uncleanly'
    role: noise
    meaning: It repairs this itself.
