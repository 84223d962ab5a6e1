product: artemis
images: [apache/activemq-artemis, vromero/activemq-artemis]
data:
  - {path: /var/lib/artemis-instance}
rules:
  - match: 'AMQ221007: Server is now'
    role: ready
  - match: 'which is beyond the configured <max-disk-usage>'
    class: disk-full
    object: max-disk-usage
    meaning: Disk usage is over the limit, so producers are blocked.
    fix: Free space on the disk, or raise max-disk-usage in broker.xml.
    source: apache/activemq-artemis artemis-server/src/main/java/org/apache/activemq/artemis/core/server/ActiveMQServerLogger.java @6700541d
