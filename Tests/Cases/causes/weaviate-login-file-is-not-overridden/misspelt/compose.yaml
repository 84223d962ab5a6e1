services:
  db:
    image: semitechnologies/weaviate:1.32.5
    command: --host 0.0.0.0 --port 8080 --scheme http --config-file /etc/lgoin.yaml
    volumes: [store:/data, ./login.yaml:/etc/login.yaml:ro]
    environment:
      PERSISTENCE_DATA_PATH: /data
      CLUSTER_HOSTNAME: db
  app:
    image: shop
    environment:
      WEAVIATE_URL: http://db:8080
      WEAVIATE_API_KEY: 'made-up-own-key'
volumes:
  store:
