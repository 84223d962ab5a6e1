# As in Compose, a file of --env-file has to exist.
- run: logtriage compose check ./deploy/compose.yaml --env-file ./gone.env
  status: 2
  errors:
    has: gone.env cannot be read
- run: logtriage compose show ./deploy/compose.yaml --env-file ./stage.env
  status: 0
  output:
    has: till:7
