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
    fix: Run langflow migration --fix after a backup.
    source: seen in public reports
harmless:
  - says: 'Received SIGTERM signal. Performing graceful shutdown...'
    why: Follows a stop.
