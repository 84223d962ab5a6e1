services:
  worker:
    build: ./worker
