# The commands by which frameworks create the tables that are missing. None of them resets a database.
#
# file: in the service's working folder; has: a text in it. call: the program and the verb by which a script shows it.
# versions: the name of the folder without whose files the command creates nothing.
# generate: writes the first migration of the applications that have models and no migration.
# write: in place of the verb and what follows it, this writes a migration for a changed model.
- {file: manage.py, has: django, run: python manage.py migrate --noinput, call: [manage.py, migrate],
  generate: python manage.py makemigrations --noinput, write: makemigrations}
- {file: migrations/env.py, has: flask, run: flask db upgrade, call: [db, upgrade], versions: versions, write: migrate}
- {file: alembic.ini, run: alembic upgrade head, call: [alembic, upgrade], versions: versions,
  write: revision --autogenerate}
- {file: pyproject.toml, has: tool.aerich, run: aerich upgrade, call: [aerich, upgrade], write: migrate}
- {file: prisma/migrations/migration_lock.toml, run: npx --no prisma migrate deploy}
- {file: prisma/schema.prisma, run: npx --no prisma db push}
- {file: knexfile.js, run: 'npx --no knex migrate:latest'}
- {file: knexfile.ts, run: 'npx --no knex migrate:latest'}
- {file: package.json, has: '"sequelize-cli"', run: 'npx --no sequelize-cli db:migrate'}
- {file: drizzle/meta/_journal.json, run: npx --no drizzle-kit migrate}
- {file: bin/rails, run: 'bin/rails db:migrate'}
- {file: artisan, run: php artisan migrate --force}
