title: 'mosquitto accepts only local connections'
severity: error
match:
  - 'Starting in local only mode'
  - 'Create a configuration file which defines a listener to allow remote access'
proves: 'From version 2.0 on, mosquitto without a listener line binds to the loopback only.'
source: 'eclipse/mosquitto src'
examples:
  match:
    - '1767607200: Starting in local only mode. Connections will only be possible from clients running on this machine.'
    - '1767607200: Create a configuration file which defines a listener to allow remote access.'
  no-match:
    - '1767607200: Client probe disconnected.'
