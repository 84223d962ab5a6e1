title: 'A pika client could not connect to a RabbitMQ address'
severity: neutral
match:
  - 'Socket failed to connect: <socket.socket'
proves-not: 'That the broker is down: clients that start before it log this until it listens.'
source: 'pika/pika pika/adapters/utils/io_services_utils.py @1.3, and recordings'
examples:
  match:
    - '2026-01-05 10:00:00,310 ERROR pika.adapters.utils.io_services_utils: Socket failed to connect: <socket.socket fd=6, family=2, type=1, proto=6, laddr=(''192.168.96.3'', 40830)>; error=111 (Connection refused)'
  no-match:
    - '2026-01-05 10:00:00,310 INFO pika.adapters.utils.io_services_utils: Socket connected'
