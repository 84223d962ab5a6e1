title: 'The Erlang cookie file is unreadable or has the wrong mode'
severity: error
match:
  - 'Error when reading {path:path}.erlang.cookie: {why:word}'
  - 'Cookie file {path:path} must be accessible by owner only'
source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
examples:
  match:
    - 'Error when reading /var/lib/rabbitmq/.erlang.cookie: eacces'
    - 'Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only'
  no-match:
    - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'
