services:
  worker:
    build: ./worker
  cache:
    image: redis:7
