product: superset
images: [apache/superset]
repository: https://github.com/apache/superset
data:
  - {path: /app/superset_home}
rules:
  - match: 'A Default SECRET_KEY was detected, please use superset_config.py to override it.'
    class: setting-missing
    object: SUPERSET_SECRET_KEY
    meaning: No custom secret key is set.
    fix: If Superset has saved database passwords, back up its database and set PREVIOUS_SECRET_KEY in superset_config.py to the key that encrypted them, even if that is the default key. Set SUPERSET_SECRET_KEY to a long random string and keep it, then run superset re-encrypt-secrets for any saved passwords.
    source: apache/superset superset/initialization/__init__.py
    examples:
      match:
        - |
          superset-1  | A Default SECRET_KEY was detected, please use superset_config.py to override it.
          superset-1 exited with code 1
  - match: 'Refusing to start due to insecure SECRET_KEY'
    class: setting-missing
    object: SUPERSET_SECRET_KEY
    meaning: Superset refuses to start with the default key, except in debug mode.
    fix: If Superset has saved database passwords, back up its database and set PREVIOUS_SECRET_KEY in superset_config.py to the key that encrypted them, even if that is the default key. Set SUPERSET_SECRET_KEY to a long random string and keep it, then run superset re-encrypt-secrets for any saved passwords.
    versions: ">=2.1"
    source: apache/superset superset/initialization/__init__.py
    examples:
      match:
        - |
          superset-1  | Refusing to start due to insecure SECRET_KEY
          superset-1 exited with code 1
  - match: 'ValueError: Invalid decryption key'
    class: setting-invalid
    object: SUPERSET_SECRET_KEY
    meaning: The secret key was changed, and stored passwords cannot be read.
    fix: Set the secret key back to its old value. To keep the new key instead, back up Superset's database, set PREVIOUS_SECRET_KEY in superset_config.py to the old key, and run superset re-encrypt-secrets.
    source: seen in public reports
    examples:
      match:
        - |
          superset-1  | ValueError: Invalid decryption key
  - match: "ModuleNotFoundError: No module named 'psycopg2'"
    class: module-missing
    object: psycopg2
    meaning: Newer images have no database drivers.
    fix: 'Build your own image with the driver: pip install psycopg2-binary'
    source: apache/superset
