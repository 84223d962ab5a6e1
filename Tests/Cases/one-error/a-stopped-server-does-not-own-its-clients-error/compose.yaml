name: shop
services:
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD: made-up}
  api:
    image: shop
    volumes: ["./:/app"]
    depends_on: [db]
