services:
  proxy:
    image: nginx:1.27
    volumes: ['./site.conf:/etc/nginx/conf.d/default.conf']
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD: x}
    volumes: ['data:/var/lib/postgresql/data', './init:/docker-entrypoint-initdb.d']
volumes:
  data: {driver_opts: {type: tmpfs, device: tmpfs}}
