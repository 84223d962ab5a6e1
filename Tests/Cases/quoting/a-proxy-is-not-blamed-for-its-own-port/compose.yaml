services:
  gateway:
    image: example/gateway:1
    environment:
      - PORT=8080
