services:
  db:
    image: postgres:15
    environment: {POSTGRES_USER: u, POSTGRES_PASSWORD: right-one, POSTGRES_DB: d}
  app:
    build: .
    environment: {DB_HOST: db, DB_USER: u, DB_PASSWORD: wrong-one}