product: budibase
images: [budibase/budibase, budibase/apps, budibase/worker]
repository: https://github.com/Budibase/budibase
data:
  - {path: /data}
rules:
  - match: 'Budibase running on'
    role: ready
  - match: 'LiteLLM requires DATABASE_URL.'
    class: setting-missing
    object: DATABASE_URL
    meaning: The AI component has no database.
    fix: Remove LITELLM_INTERNAL_DB, so that the image uses its own, or set DATABASE_URL.
    source: Budibase/budibase hosting/single/runner.sh @028f427d
  - match: 'Timed out waiting for internal LiteLLM postgres to start.'
    class: path-not-permitted
    object: /data/litellm
    meaning: The embedded PostgreSQL did not start within a minute.
    fix: Check that the volume of /data is on a local disk, can be written and has room.
    source: Budibase/budibase hosting/single/runner.sh @028f427d
  - match: 'Internal LiteLLM Postgres is requested but Postgres is not installed in this image'
    class: module-missing
    object: PostgreSQL
    meaning: This image lacks the embedded PostgreSQL.
    fix: Pull the image again, or set DATABASE_URL to another PostgreSQL.
    source: Budibase/budibase hosting/single/runner.sh @028f427d
  - match: 'LiteLLM requires both LITELLM_MASTER_KEY and LITELLM_SALT_KEY.'
    class: setting-missing
    object: LITELLM_MASTER_KEY
    meaning: The keys of the AI component are empty.
    fix: Delete the two lines LITELLM_MASTER_KEY= and LITELLM_SALT_KEY= from /data/.env if they have no value; the image then generates the keys. Keep all other lines.
    source: Budibase/budibase hosting/single/runner.sh @028f427d
  - match: 'The following environment variables must be set: AZURE_STORAGE_ACCOUNT'
    class: setting-missing
    object: AZURE_STORAGE_ACCOUNT
    meaning: The Azure storage is not configured.
    fix: Set the variables that the line names.
    source: Budibase/budibase hosting/single/runner.sh @028f427d
