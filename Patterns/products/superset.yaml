product: superset
images: [apache/superset]
data:
  - {path: /app/superset_home}
rules:
  - match: 'A Default SECRET_KEY was detected, please use superset_config.py to override it.'
    class: setting-missing
    object: SUPERSET_SECRET_KEY
    meaning: No custom secret key is set.
    fix: Set SUPERSET_SECRET_KEY to a long random string and keep it. Saved database passwords need the old key to be encrypted again.
    source: apache/superset superset/initialization/__init__.py
  - match: 'Refusing to start due to insecure SECRET_KEY'
    class: setting-missing
    object: SUPERSET_SECRET_KEY
    meaning: Outside of debug mode the default key ends the start.
    fix: Set SUPERSET_SECRET_KEY. Saved database passwords need the old key to be encrypted again.
    versions: ">=2.1"
    source: apache/superset superset/initialization/__init__.py
  - match: 'ValueError: Invalid decryption key'
    class: setting-invalid
    object: SUPERSET_SECRET_KEY
    meaning: The secret key was changed, and stored passwords cannot be read.
    fix: Put back the old key, or run re-encrypt-secrets with PREVIOUS_SECRET_KEY.
    source: seen in public reports
  - match: "ModuleNotFoundError: No module named 'psycopg2'"
    class: module-missing
    object: psycopg2
    meaning: Newer images have no database drivers.
    fix: 'Build your own image with the driver: pip install psycopg2-binary'
    source: apache/superset
