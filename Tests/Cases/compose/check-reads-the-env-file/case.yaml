# The .env beside the compose file is read.
- run: logtriage compose check ./with-env/a/c.yaml
  status: 0
- run: logtriage compose check ./without-env/a/c.yaml
  status: 1
