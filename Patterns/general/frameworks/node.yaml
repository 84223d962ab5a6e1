# Bundlers, web frameworks and ORMs for Node.js.
rules:
  - match:
      - 'Module not found: {}Can''t resolve ''{name}'''
      - 'failed to resolve import "{name}" from'
    class: module-missing
    title: The bundler cannot resolve an import
    meaning: >-
      The package is not installed, or the file is not in the image. File names are case-sensitive in a Linux container.
    fix: >-
      For a project file, check the case of its name and that it is copied into the image. For a package, add it to
      package.json and rebuild; a volume on node_modules needs `npm install` in the container too.
    examples:
      match:
        - 'Module not found: Error: Can''t resolve ''./components/header'' in ''/app/src'''

  - match: 'Blocked request. This host ({host}) is not allowed.'
    class: refused-by-policy
    title: Vite does not allow the requested host name
    meaning: The development server answers only for localhost and the names in its configuration.
    fix: If the name is yours, add it to server.allowedHosts (or preview.allowedHosts) in vite.config.
    examples:
      match:
        - 'Error: Blocked request. This host ("shop.example.org") is not allowed.'

  - match:
      - 'Invalid Host header'
      - 'Untrusted Host "{host}"'
    class: refused-by-policy
    title: The server does not allow the requested host name
    meaning: The Host header is not on the server's list of allowed names.
    fix: >-
      If the name is yours, add it to the allowed hosts of the application, such as devServer.allowedHosts in webpack or
      trusted_hosts in Symfony.
    examples:
      match:
        - 'Error: Invalid Host header'

  - match: 'Could not find a production build in the'
    class: file-missing
    title: Next.js has no production build
    meaning: '`next start` needs the .next folder that `next build` creates.'
    fix: >-
      Run `npm run build` in the Dockerfile and copy .next into the final stage. Do not mount the source folder over it.
    examples:
      match:
        - 'Error: Could not find a production build in the ''.next'' directory. Try building your app with ''next build'' before starting the production server.'

  - match: 'Couldn''t find any `pages` or `app` directory'
    class: file-missing
    title: Next.js cannot find the application's source
    meaning: The working directory has neither folder.
    fix: Copy the source before `next build` or `next dev` runs, and check WORKDIR and .dockerignore.
    examples:
      match:
        - 'Error: > Couldn''t find any `pages` or `app` directory. Please create one under the project root'

  - match: 'Please define a `secret`'
    class: setting-missing
    title: Auth.js has no secret
    meaning: It needs a secret to encrypt sessions.
    fix: Set AUTH_SECRET (NEXTAUTH_SECRET in version 4) to the output of `openssl rand -base64 32`.
    examples:
      match:
        - '[auth][error] MissingSecret: Please define a `secret`.'

  - match: 'UntrustedHost: Host must be trusted'
    class: refused-by-policy
    title: Auth.js does not trust the host name
    meaning: A self-hosted application must be told its public address.
    fix: >-
      Set AUTH_URL to the public URL. Behind a proxy that sets the Host header itself, AUTH_TRUST_HOST=true works too.
    examples:
      match:
        - '[auth][error] UntrustedHost: Host must be trusted. URL was: http://localhost:3000/api/auth/session'

  - match: 'Missing parameter name at'
    class: program-bug
    title: A route pattern is not valid in Express 5
    meaning: Express 5 requires a name after each wildcard and colon.
    fix: Replace the route "*" with "/*splat", or pin express to version 4.
    examples:
      match:
        - 'TypeError: Missing parameter name at 1: https://git.new/pathToRegexpError'

  - match: 'PayloadTooLargeError: request entity too large'
    class: limit-reached
    title: A request body exceeds the limit of Express
    meaning: The body parser accepts 100 kB by default.
    fix: Pass a larger limit option to express.json() or express.urlencoded().
    examples:
      match:
        - 'PayloadTooLargeError: request entity too large'

  - match: 'trying to use `tailwindcss` directly as a PostCSS plugin'
    class: module-missing
    title: The configuration was written for Tailwind CSS 3
    meaning: Tailwind CSS 4 moved its PostCSS plugin into a separate package.
    fix: Install @tailwindcss/postcss and name it in the PostCSS configuration, or pin tailwindcss to version 3.
    examples:
      match:
        - 'Error: It looks like you''re trying to use `tailwindcss` directly as a PostCSS plugin.'

  - match:
      - '@prisma/client did not initialize yet. Please run "prisma generate" and try to import it again'
      - 'Error: Cannot find module ''.prisma/client'
      - 'Module not found: Can''t resolve ''.prisma/client'
    class: module-missing
    title: The Prisma client has not been generated
    meaning: The client is generated from schema.prisma, which was not available when the packages were installed.
    fix: >-
      Add `RUN npx prisma generate` after the schema is copied, copy its output into the final stage, and rebuild the
      image.
    examples:
      match:
        - 'Error: @prisma/client did not initialize yet. Please run "prisma generate" and try to import it again.'
        - 'Module not found: Can''t resolve ''.prisma/client/default'''

  - match:
      - 'Could not find Prisma Schema that is required'
      - 'Could not find a schema.prisma file'
    class: file-missing
    title: Prisma cannot find its schema
    meaning: The schema, or the configuration file that names its location, is not in the working directory.
    fix: >-
      Copy the prisma folder, and prisma.config.ts if the project has one, into the stage that runs this command.
      Otherwise pass the path with --schema.
    examples:
      match:
        - 'Error: Could not find Prisma Schema that is required for this command.'

  - match:
      - 'Error loading shared library libssl.so{}: No such file or directory (needed by {}prisma'
      - 'Could not parse schema engine response: SyntaxError: Unexpected token{}Error load'
    class: module-missing
    title: Prisma's engine cannot load OpenSSL
    meaning: Slim and Alpine images of Node.js do not include the OpenSSL library that the engine needs.
    fix: >-
      Install openssl in every stage (`apk add openssl` or `apt-get install -y openssl`) before `prisma generate` runs.
      Upgrade Prisma if it still asks for OpenSSL 1.1.
    examples:
      match:
        - 'Error: Error loading shared library libssl.so.1.1: No such file or directory (needed by /app/node_modules/.prisma/client/libquery_engine-linux-musl.so.node)'

  - match: 'The datasource property `url` is no longer supported in schema files'
    class: setting-invalid
    title: The schema was written for Prisma 6
    meaning: >-
      Prisma 7 reads the URL from prisma.config.ts. npx downloads the latest version if prisma is not installed in the
      image.
    fix: Install the project's own prisma version in the stage that runs it, or move the URL to prisma.config.ts.
    examples:
      match:
        - 'error: The datasource property `url` is no longer supported in schema files.'

  - match:
      - 'the URL must start with the protocol'
      - 'The provided database string is invalid'
    class: setting-invalid
    title: Prisma cannot parse the database URL
    meaning: The URL is malformed. With `docker run --env-file`, quotes become part of the value.
    fix: >-
      Write DATABASE_URL without quotes, with the scheme of the schema's provider, and percent-encode special characters
      in the password.
    examples:
      match:
        - 'error: Error validating datasource `db`: the URL must start with the protocol `postgresql://` or `postgres://`.'

  - match: 'found failed migrations in the target database'
    class: database-not-prepared
    title: An earlier Prisma migration failed
    meaning: Prisma applies no new migrations until the failed one is resolved.
    fix: >-
      Back up the database, and read the error in the logs column of _prisma_migrations. Fix its cause, undo the steps
      that ran, and run `npx prisma migrate resolve --rolled-back NAME` before you deploy again.
    examples:
      match:
        - |
          Error: P3009
          migrate found failed migrations in the target database, new migrations will not be applied.

  - match: 'The column `{name}` does not exist in the current database'
    class: database-not-prepared
    title: The database lacks a column of the Prisma schema
    meaning: Its migration is pending, was never created, or is recorded as applied without having run.
    check: >-
      Back up the database, and run `npx prisma migrate status`. Deploy any pending migration. If none is pending,
      `prisma migrate diff` shows the missing SQL; put it into a new migration.
    examples:
      match:
        - 'PrismaClientKnownRequestError: The column `orders.note` does not exist in the current database.'

  - match: 'Dialect needs to be explicitly supplied'
    class: setting-missing
    title: Sequelize has no database configuration
    meaning: The configuration has no section for this NODE_ENV, or its variables are empty.
    fix: Set dialect in the section that NODE_ENV selects, and pass the database variables to the container.
    examples:
      match:
        - 'Error: Dialect needs to be explicitly supplied as of v4.0.0'

  - match: 'Could not resolve entry module "index.html"'
    class: file-missing
    title: The bundler cannot find index.html
    meaning: The build runs before the source is copied, or in another folder.
    fix: Copy index.html and the source into WORKDIR before the build command, and check .dockerignore.
    examples:
      match:
        - 'error during build: Could not resolve entry module "index.html".'

  - match: '[next-auth][error][NO_SECRET]'
    class: setting-missing
    title: NextAuth.js has no secret
    fix: Set NEXTAUTH_SECRET to a long random string.
    examples:
      match:
        - '[next-auth][error][NO_SECRET] https://next-auth.js.org/errors#no_secret'

  - match: '[next-auth][error][CLIENT_FETCH_ERROR]'
    class: setting-invalid
    title: NextAuth.js cannot reach its own address
    fix: Set NEXTAUTH_URL, or NEXTAUTH_URL_INTERNAL, to an address of the application that works inside the container.
    examples:
      match:
        - '[next-auth][error][CLIENT_FETCH_ERROR] https://next-auth.js.org/errors#client_fetch_error fetch failed'
