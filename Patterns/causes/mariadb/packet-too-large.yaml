title: 'A packet is larger than max_allowed_packet'
explanation: >-
  The server closes the connection when a statement or row exceeds this limit. Clients see "server
  has gone away" or a connection reset.
prior: normal
class: limit-reached
applies-to: mariadb
evidence:
  - finding: mariadb/packet-too-large
    strength: always
    decisive: true
  - finding: compose/max-allowed-packet-small
    strength: sometimes
  - finding: mariadb/gone-away
    strength: sometimes
requires:
  - mariadb/packet-too-large
explains:
  - mariadb/gone-away
  - mariadb/aborted-connection
  - app/reset
next-check:
  command: '{mariadb.sql} -e "select @@max_allowed_packet"'
  why: 'shows the limit in bytes'
remedy:
  title: 'Raise max_allowed_packet'
  apply-fixes-of: [compose/max-allowed-packet-small]
  steps:
    - do: 'Allow packets of 64 MiB. This lasts until the server restarts'
      command: '{mariadb.sql} -e "set global max_allowed_packet = 67108864"'
      check: '{mariadb.sql} -e "select @@max_allowed_packet"'
      expect: '67108864'
    - do: 'To make it permanent, write the option to a configuration file'
      command: |-
        printf '[mysqld]\nmax_allowed_packet=64M\n' > max-allowed-packet.cnf
        chmod a+r max-allowed-packet.cnf
    - do: 'Mount the file'
      set: {volumes./etc/mysql/conf.d/max-allowed-packet.cnf: './max-allowed-packet.cnf:/etc/mysql/conf.d/max-allowed-packet.cnf:ro'}
      of: mariadb
    - do: "Raise a lower value in the server's command too, because that wins over the file"
      command: |-
        now=$(docker inspect --format '{{json .Args}}' {mariadb.container} | sed -n -E 's/.*max.allowed.packet=([0-9]{1,7}|[0-9]{1,4}[kK]|[1-5]?[0-9][mM])[" ].*/\1/p')
        [ -z "$now" ] || sed -i.bak -E "s/(max.allowed.packet=)$now([^0-9A-Za-z]|\$)/\164M\2/" {compose-file}
        grep -n -i max.allowed.packet {compose-file}
      otherwise: []
    - do: 'Recreate the container; the volume is kept'
      command: '{mariadb.up}'
      check: '{mariadb.sql} -e "select @@max_allowed_packet"'
      expect: '67108864; clients that connected before must connect again'
source: 'see the sources of its signatures and checks'
