product: tandoor
images: [vabene1111/recipes, ghcr.io/tandoorrecipes/recipes, tandoorrecipes/recipes]
repository: https://github.com/TandoorRecipes/recipes
data:
  - {path: /opt/recipes/mediafiles}
  - {path: /opt/recipes/staticfiles}
rules:
  - match: "The environment variable 'SECRET_KEY' (or 'SECRET_KEY_FILE' that points to an existing file) is not set but REQUIRED for running Tandoor!"
    class: setting-missing
    object: SECRET_KEY
    meaning: The secret key for login sessions is not set.
    fix: Set SECRET_KEY to a long random string and keep it; in .env put it in single quotes if it has a $.
    source: TandoorRecipes/recipes boot.sh @d206eddb
  - match: "The environment variable 'POSTGRES_PASSWORD' (or 'POSTGRES_PASSWORD_FILE' that points to an existing file) is not set but REQUIRED for running Tandoor!"
    class: setting-missing
    object: POSTGRES_PASSWORD
    meaning: There is no password for the database.
    fix: Set POSTGRES_PASSWORD for both services.
    source: TandoorRecipes/recipes boot.sh @d206eddb
  - match: 'Database not reachable. Maximum attempts exceeded.'
    class: connection-refused
    object: POSTGRES_HOST
    meaning: PostgreSQL did not answer for about two minutes.
    fix: Set POSTGRES_HOST to the service name of the database, and look at its own log.
    source: TandoorRecipes/recipes boot.sh @d206eddb
  - match: 'chmod: {path}: Operation not permitted'
    class: path-not-permitted
    object: '/opt/recipes/mediafiles'
    meaning: The media folder is on a file system where permissions cannot be changed, or belongs to another user.
    fix: Use a folder on a local disk or a named volume for /opt/recipes/mediafiles, and copy the existing files there.
    source: TandoorRecipes/recipes boot.sh @d206eddb
    examples:
      match:
        - |
          tandoor-1  | chmod: /opt/recipes/mediafiles: Operation not permitted
          tandoor-1 exited with code 1
