services:
  db:
    image: semitechnologies/weaviate:1.32.5
    volumes: [store:/data]
    environment:
      PERSISTENCE_DATA_PATH: /data
      CLUSTER_HOSTNAME: db
  app:
    image: shop
    environment:
      WEAVIATE_URL: http://db:8080
volumes:
  store:
