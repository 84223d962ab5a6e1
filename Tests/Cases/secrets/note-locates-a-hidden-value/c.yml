services:
  db: {image: "postgres:16.2", environment: {POSTGRES_PASSWORD: Wr0ng-Pw55}}
  app:
    image: "shop:1.0"
    environment: {DATABASE_URL: "postgres://app:Wr0ng-Pw55@dbx:5432/shop"}