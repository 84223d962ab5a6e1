# --env-file replaces .env.
- run: logtriage compose show ./compose.yaml --env-file ./prod.env
  output:
    has: "image: x:prod"
