services:
  db:
    image: postgres:15
    environment: {POSTGRES_PASSWORD: made-up-pw}
  app:
    image: python:3.11
    command: flask --app /app/app.py run --host=0.0.0.0 --port=8071
    volumes: [.:/app]
    environment:
      - DB_HOST=${DB_HOST}
  web:
    image: nginx:1.22
    environment:
      - APP_SERVER_ADDR=app:8070
    volumes: [./site.conf:/etc/nginx/conf.d/site.conf]
    depends_on: [app]
