services:
  store:
    image: acme/store
    command: -config.file=./store-config.yaml
  agent:
    image: acme/agent
    command: -config.file=./agent-config.yaml
