title: 'The mosquitto configuration is invalid or unreadable'
severity: error
match:
  - 'Error found at {file:path}'
  - 'Unable to open config file'
  - 'Unable to open pwfile "{file}"'
  - 'Unknown configuration variable "{name}"'
source: 'eclipse/mosquitto src'
examples:
  match:
    - '1767607200: Error found at /mosquitto/config/mosquitto.conf:4.'
    - 'Error: Unable to open config file /mosquitto/config/mosquitto.conf.'
    - '1767607200: Error: Unable to open pwfile "/mosquitto/config/passwd".'
    - '1767607200: Error: Unknown configuration variable "listner".'
  no-match:
    - '1767607200: Client probe disconnected.'
