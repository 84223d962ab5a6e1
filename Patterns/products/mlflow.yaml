product: mlflow
images: [ghcr.io/mlflow/mlflow, burakince/mlflow, bitnami/mlflow, bitnamilegacy/mlflow]
repository: https://github.com/mlflow/mlflow
rules:
  - role: ready
    match:
      - 'Listening at: http://'
  - match: 'Detected out-of-date database schema (found version {found}, but expected {expected})'
    class: data-version
    object: mlflow db upgrade
    meaning: The database was made by another version of MLflow than the one of this image.
    fix: Back up the database, stop the server, run mlflow db upgrade with the same database address in the new image, then start it; if the found version is the newer one, go back to the newer image.
    source: mlflow/mlflow#6703; mlflow/mlflow, _verify_schema of the database store
  - match: "No module named 'psycopg2'"
    class: module-missing
    object: psycopg2
    meaning: The official image has no driver for PostgreSQL.
    fix: Build a derived image with pip install psycopg2-binary, or use the tag that ends in -full where there is one.
    source: mlflow/mlflow#9513
    examples:
      match:
        - |
          mlflow-1  | ModuleNotFoundError: No module named 'psycopg2'
          mlflow-1 exited with code 1
  - match: "No module named 'boto3'"
    class: module-missing
    object: boto3
    meaning: The official image has no client for S3, which the artifact address asks for.
    fix: Build a derived image with pip install boto3.
    source: mlflow/mlflow#15197
    examples:
      match:
        - |
          mlflow-1  | ModuleNotFoundError: No module named 'boto3'
          mlflow-1 exited with code 1
  - match: "No module named 'pymysql'"
    class: module-missing
    object: pymysql
    meaning: The official image has no driver for MySQL.
    fix: 'Build a derived image with pip install pymysql, and write the address as mysql+pymysql://.'
    source: mlflow/mlflow#8426
    examples:
      match:
        - |
          mlflow-1  | ModuleNotFoundError: No module named 'pymysql'
          mlflow-1 exited with code 1
