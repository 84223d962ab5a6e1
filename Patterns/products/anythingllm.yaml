product: anythingllm
images: [mintplexlabs/anythingllm]
repository: https://github.com/Mintplex-Labs/anything-llm
data:
  - {path: /app/server/storage, uid: 1000}
rules:
  - match: 'Primary server in HTTP mode listening on port'
    role: ready
  - match: 'STORAGE_DIR environment variable is not set!'
    class: setting-missing
    object: STORAGE_DIR
    meaning: 'The data is not kept: it is lost when the container is replaced.'
    fix: Set STORAGE_DIR=/app/server/storage and mount a volume there. If the container already holds data, copy that folder out with docker cp before you recreate it.
    source: Mintplex-Labs/anything-llm docker/docker-entrypoint.sh @72aabbd1
  - match: 'unable to open database file: ../storage/anythingllm.db'
    class: path-not-permitted
    object: /app/server/storage
    meaning: The database file cannot be opened.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /app/server/storage`'
    source: seen in public reports; Mintplex-Labs/anything-llm docker/Dockerfile and server/prisma/schema.prisma @72aabbd1
