# The mounted file forbids anonymous access, and the command has a typing error.
- run: logtriage fix ./misspelt
  output:
    has: [weaviate/config-file-unread, '--config-file /etc/login.yaml']
    lacks: ANONYMOUS_ACCESS_ENABLED
# Without a file, other clients may rely on anonymous access.
- run: logtriage fix ./no-file
  output:
    has: [weaviate/api-keys-off, ANONYMOUS_ACCESS_ENABLED]
