services:
  api:
    build: ./api
    volumes: ["./api:/app"]
  web:
    build: ./web
    depends_on: [api]
