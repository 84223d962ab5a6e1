product: traccar
images: [traccar/traccar]
repository: https://github.com/traccar/traccar
data:
  - {path: /opt/traccar/data}
  - {path: /opt/traccar/logs}
rules:
  - match: 'Database is in a locked state. It could be due to early service termination on a previous launch.'
    class: data-locked
    object: DATABASECHANGELOGLOCK
    meaning: Traccar was stopped during a database upgrade, and the lock was not released.
    fix: 'Make sure that no other Traccar runs, then run in the database: UPDATE DATABASECHANGELOGLOCK SET locked = 0.'
    source: traccar/traccar src/main/java/org/traccar/storage/DatabaseModule.java @9e5c458a
  - match: 'Configuration file is not provided'
    class: file-missing
    object: '/opt/traccar/conf/traccar.xml'
    meaning: The command names no configuration.
    fix: Keep the command of the image, and mount the file at /opt/traccar/conf/traccar.xml.
    source: traccar/traccar src/main/java/org/traccar/Main.java @9e5c458a
  - match: 'Configuration file is not a valid XML document'
    class: setting-invalid
    object: traccar.xml
    meaning: The configuration has an error, or the mount created a folder in its place.
    fix: Create the file on the host before the first start; write & as &amp; in the address of the database.
    source: traccar/traccar src/main/java/org/traccar/config/Config.java @9e5c458a
