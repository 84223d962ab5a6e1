services:
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: Wr0ng-Pw55
    restart: always