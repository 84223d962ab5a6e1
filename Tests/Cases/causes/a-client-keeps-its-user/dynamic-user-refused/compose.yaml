services:
  db:
    image: semitechnologies/weaviate:1.32.5
    volumes: [store:/data]
    environment:
      PERSISTENCE_DATA_PATH: /data
      CLUSTER_HOSTNAME: db
      AUTHENTICATION_APIKEY_ENABLED: 'true'
      AUTHENTICATION_APIKEY_ALLOWED_KEYS: 'made-up-root-key'
      AUTHENTICATION_APIKEY_USERS: 'boss'
      AUTHORIZATION_RBAC_ENABLED: 'true'
      AUTHORIZATION_RBAC_ROOT_USERS: 'boss'
      AUTHENTICATION_DB_USERS_ENABLED: 'true'
  app:
    image: shop
    environment:
      WEAVIATE_URL: http://db:8080
      WEAVIATE_API_KEY: 'made-up-own-key'
volumes:
  store:
