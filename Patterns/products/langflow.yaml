product: langflow
images: [langflowai/langflow]
ready:
  - 'Uvicorn running on http'
refuses:
  - says: "alembic.util.exc.CommandError: Can't locate revision identified by '{revision}'"
    class: data-version
    object: '{revision}'
    means: The database is newer than the image.
    fix: Use the newer image.
    source: sqlalchemy/alembic alembic/script/base.py @20e58db0
  - says: "There's a mismatch between the models and the database."
    class: data-version
    means: The schema does not fit this version.
    fix: 'Use the version of Langflow that wrote the database. Its command migration --fix undoes migrations and can delete data: try it only on a copy.'
    source: seen in public reports
harmless:
  - says: 'Received SIGTERM signal. Performing graceful shutdown...'
    why: Follows a stop.
