product: alembic
title: Alembic
images: [python]
rules:
  - match: "Can't locate revision identified by '{revision}'"
    class: data-version
    any-program: true
    object: '{revision}'
    meaning: 'The database names a migration that is not in this image: an older image, or another project in the same database.'
    fix: Use the newer image, or point to the right database. Stamping a revision runs no migration and does not repair the schema.
    source: sqlalchemy/alembic alembic/script/base.py @20e58db0
  - match: 'Multiple head revisions are present for given argument'
    class: data-version
    object: heads
    meaning: Two branches of migrations exist.
    fix: Run alembic merge heads in the code and build again.
    source: sqlalchemy/alembic alembic/script/base.py @20e58db0
  - match: 'Target database is not up to date.'
    class: database-not-prepared
    object: upgrade head
    meaning: A new migration was requested before the existing ones were applied.
    fix: 'Back up the database, and run the migrations: alembic upgrade head'
    source: sqlalchemy/alembic alembic/autogenerate/api.py @20e58db0
  - match: "No config file '{path}' found, or file has no '[{section}]' section"
    class: file-missing
    object: alembic.ini
    meaning: The command runs in the wrong folder.
    fix: Set working_dir or -c.
    source: sqlalchemy/alembic alembic/config.py @20e58db0
  - match: "Path doesn't exist: {path}."
    class: file-missing
    object: '{path}'
    meaning: The folder of the migrations is not in the image.
    fix: Copy it, or correct script_location.
    source: sqlalchemy/alembic alembic/script/base.py @20e58db0
  - match: "No 'script_location' key found in configuration."
    class: setting-missing
    object: script_location
    meaning: The ini file does not specify the migrations folder.
    fix: 'Copy alembic.ini into the image, and run alembic in its folder or name it with -c. The file must set script_location.'
    source: sqlalchemy/alembic alembic/script/base.py @20e58db0
    examples:
      match:
        - 'FAILED: No ''script_location'' key found in configuration.'
  - match: 'Context impl'
    role: noise
    meaning: Normal.
  - match: 'Will assume {} DDL.'
    role: noise
    meaning: Normal.
