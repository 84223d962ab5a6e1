product: langflow
images: [langflowai/langflow]
repository: https://github.com/langflow-ai/langflow
rules:
  - match: "alembic.util.exc.CommandError: Can't locate revision identified by '{revision}'"
    class: data-version
    object: '{revision}'
    meaning: The database is newer than the image.
    fix: Use the newer image.
    source: sqlalchemy/alembic alembic/script/base.py @20e58db0
  - match: "There's a mismatch between the models and the database."
    class: data-version
    meaning: The schema does not match this version.
    fix: 'Use the version of Langflow that wrote the database. Its command migration --fix undoes migrations and can delete data: try it only on a copy.'
    replaces-data: true
    source: seen in public reports
    examples:
      no-match:
        - 'There''s a mismatch between the models and the database: Permission denied'
  - match: 'Received SIGTERM signal. Performing graceful shutdown...'
    role: noise
    meaning: Logged when the service is stopped.
