# A shop. ../images.sh makes the images; `prepare` in ../cases.sh writes .env and certs/.
services:
  proxy:
    image: lab/nginx:1.22-shop
    restart: unless-stopped
    stop_grace_period: 1s
    depends_on: [api]
    ports:
      - "127.0.0.1:${PORT}:80"
    volumes:
      - ./proxy:/etc/nginx/conf.d:ro

  api:
    image: lab/python:3.11-shop
    restart: unless-stopped
    stop_grace_period: 1s
    working_dir: /app
    command: python3 -m gunicorn -b 0.0.0.0:8000 --threads 6 --access-logfile - app:app
    ulimits:
      nofile: 128
    depends_on: [db, redis]
    environment:
      DATABASE_URL: postgresql://shop:${DB_PASSWORD}@db:5432/shop
      REDIS_URL: redis://redis:6379/0
      PRICING_URL: https://pricing:8443
      SHOP_TITLE: Corner shop
      PAGE_SIZE: "20"
    volumes:
      - ./api:/app:ro
      - ./certs/ca.crt:/certs/ca.crt:ro
      - receipts:/receipts

  worker:
    image: lab/python:3.11-shop
    restart: unless-stopped
    stop_grace_period: 1s
    command: python3 -u /app/worker.py
    mem_limit: 96m
    memswap_limit: 96m
    depends_on: [redis]
    environment:
      REDIS_URL: redis://redis:6379/0
      LOG_LEVEL: INFO
      MAIL_FROM: <email-1>
    volumes:
      - ./worker:/app:ro

  reports:
    image: lab/python:3.11-shop
    restart: unless-stopped
    stop_grace_period: 1s
    command: python3 -u /app/reports.py
    depends_on: [db]
    environment:
      DATABASE_URL: postgresql://shop:${DB_PASSWORD}@db:5432/shop
      INTERVAL: "5"
    volumes:
      - ./reports:/app:ro
      - reports:/var/lib/reports

  pricing:
    image: lab/python:3.11-shop
    restart: unless-stopped
    stop_grace_period: 1s
    command: python3 -u /app/pricing.py
    environment:
      CURRENCY: EUR
    volumes:
      - ./pricing:/app:ro
      - ./certs:/certs:ro

  db:
    image: lab/postgres:15
    restart: unless-stopped
    stop_grace_period: 3s
    command: postgres -c max_connections=20 -c shared_buffers=16MB -c fsync=off
    environment:
      POSTGRES_PASSWORD: ${ADMIN_PASSWORD}
      POSTGRES_DB: shop
    healthcheck:
      test: ["CMD", "/usr/lib/postgresql/15/bin/pg_isready", "-q", "-h", "127.0.0.1", "-U", "postgres"]
      interval: 10s
      start_period: 60s
      start_interval: 2s
    volumes:
      - ./init.sql:/docker-entrypoint-initdb.d/init.sql:ro
      - db:/var/lib/postgresql/data

  redis:
    image: lab/redis:7.0
    restart: unless-stopped
    stop_grace_period: 2s
    command: redis-server /etc/redis.conf
    volumes:
      - ./redis.conf:/etc/redis.conf:ro
      - redis:/data

volumes:
  db:
  redis:
  reports:
  receipts:
