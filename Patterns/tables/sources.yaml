# The project files that any output may quote, and what their lines mean. Names may have the wildcards of a shell.

# SourcePolicy
- name: code-endings
  words: [py, js, mjs, cjs, jsx, ts, mts, tsx, vue, svelte, astro, java, kt, kts, scala, groovy, go, cs, fs,
    vb, php, rb, rake, erb, rs, swift, c, h, cc, cpp, hpp, ex, exs, erl, lua, pl, dart, r, sh, bash]
- name: data-endings
  words: [log, txt, out, err, md, mdx, rst, adoc, sarif,
    bak, backup, old, orig, tmp, pid, patch, diff, lock, sum, map,
    tsbuildinfo, snap, pem, crt, cer, csr, pub, asc, gpg, ppk, p8, ovpn, tfstate, tfvars, svg, png, jpg, jpeg,
    gif, webp, ico, pdf, woff, woff2, ttf, mp3, mp4, zip, gz, tgz, tar, jar, class, pyc, so, o, dll, exe]
# Data too, and of these not even an edited line goes into a bundle.
- name: record-endings
  words: [csv, tsv, psv, tab, jsonl, ndjson, geojson, ipynb, har, eml, mbox, vcf, ics, ldif, db, sqlite, sqlite3,
    rdb, aof, dump, dat, bson, parquet, avro, xls, xlsx, ods, doc, docx, odt, rtf]
# A mounted file that is not named like configuration, or is JSON, XML or YAML, is data if its name is made of these words.
- name: record-names
  words: [customers, contacts, members, employees, patients, students, subscribers, people, persons, orders,
    invoices, payments, transactions, addresses, records, export, dump, seed, seeds, fixture, fixtures]
# It is also data if it has one field of the first list, or the same field of the second three times.
- name: personal-fields
  words: [iban, ssn, birthdate, birthday, dateofbirth, dob, postcode, postalcode, zipcode, street, cardnumber,
    accountnumber, salary]
- name: contact-fields
  words: [email, phone, firstname, lastname, surname, fullname]
# Read even where a container keeps its data.
- name: configuration-endings
  words: [conf, cnf, cfg, ini]
# Only code and manifests are read in these two. A storage folder is not listed either.
- name: storage-folders
  words: [data, uploads, media, storage, backup, backups, volumes]
- name: data-folders
  words: [dumps, exports, fixtures, logs, certs, keys, ssl, letsencrypt, sessions, build, out]
# Nothing is quoted from these three. An output folder is still listed, since a build may copy it.
- name: generated-folders
  words: [node_modules, __pycache__, venv, vendor, target, obj, coverage, tmp, logs]
- name: output-folders
  words: [site-packages, dist, generated]
- name: secret-folders
  words: [secrets, secret, credentials]
- name: secret-files
  words: ["secret.*", "secrets.*", "*[-_.]secret.*", "*[-_.]secrets.*", "credentials.*", "*credential*.json",
    "*secret*.json", "*service*account*.json", "*key*.json", "*token*.json", "cookies.*", auth.json,
    "id_rsa*", "id_ed25519*", "id_ecdsa*", "*kubeconfig*", "*keyfile*", "*pass*file", "*token*file",
    "*secret*file"]
- name: generated-files
  words: ["*dump*.sql", "*backup*.sql", "*-lock.*", "*.min.*", "*.designer.cs", "*modelsnapshot.cs", "*.g.cs"]
# A file with one of these words in its name is a secret, unless it is code.
- name: key-words
  words: [key, userlist, shadow, acme]
# A mounted file with one of these names is never read as a log.
- name: account-lists
  words: [userlist, shadow, passwd, htpasswd, pgpass, pool_passwd, pwfile]
# With one of these words in its path, a file does not count as a setting just because it is mounted below /etc.
- name: credential-words
  words: [ssl, tls, pki, ssh, certs, pem, keys, private, acme, letsencrypt, wireguard, users, userlist, shadow,
    credentials, secrets, cookie]
# Read although they are hidden, have no ending, or have that of data.
- name: open-names
  words: [.docker, .devcontainer, "*.dockerignore", .env, ".env.*", .nvmrc, .node-version, .python-version,
    .ruby-version, .tool-versions, ".eslintrc*", .babelrc, .htaccess, "*requirements*.txt", "constraints*.txt",
    cmakelists.txt, "dockerfile*", containerfile, makefile, procfile, gemfile, pipfile, rakefile, caddyfile,
    corefile, crontab, default, .gitignore, .gitattributes, readme, readme.md, readme.rst, readme.txt]

# ProjectSources
- name: tests
  words: ["*/test/*", "*/tests/*", "*/__tests__/*", "*/spec/*", "*/e2e/*", "*/docs/*", "*/examples/*", "*/test_*",
    "*_test.*", "*.test.*", "*.spec.*", "*.example", "*.sample", "*/README*", "*/readme*"]

# Lead
- name: launchers
  words: ["SpringApplication.run(", "runApplication<", "Quarkus.run(", "Micronaut.run(",
    "execute_from_command_line(", "get_wsgi_application(", "get_asgi_application(", "uvicorn.run(",
    "exit(main())", "Rails.application.initialize!", "app.Run()", "hain.doFilter(", "await call_next(",
    "Application.main("]

# ExactSearch: the word before a name that is being defined.
- name: defining
  words: [class, struct, interface, enum, record, def, func, fn, function, model, table, exists]

# ExactSearch: what a statement has that writes a message, and one that imports a file.
- name: writing
  words: [log, raise, throw, print, panic, "error(", "errorf(", errors.new, "exception(", "exit(", "echo ", "detail="]
- name: importing
  words: [import, require, " from "]

# SearchQuery: words of traces and of English that say nothing about one error.
- name: stop-words
  words: [the, an, at, in, of, to, is, on, for, and, or, not, "no", be, by, it, as, with, from, this, that, was, has,
    traceback, most, recent, call, last, file, line, error, err, info, warn, warning, debug, exception, failed,
    py, js, ts, self, return, const, await, async, def]

# ExactSearch: what a line has that declares a route.
- name: routing
  words: ["app.", "outer.", "Router(", "Mapping(", "route(", "Route", "Blueprint(", "Handle", ".Map", ".GET(", ".POST(", "Path("]

# RetrievedExcerpts: settings files, beside manifests and the usual endings of configuration.
- name: configuration
  words: ["application*.yml", "application*.yaml", "application*.properties", "appsettings*.json", settings.py,
    "config.*", "next.config.*", "vite.config.*", "nuxt.config.*", tsconfig.json, "nginx*.conf", database.yml,
    pom.xml, "build.gradle*", gradle-wrapper.properties, "*.csproj"]

# EnvironmentPolicy: the last words of variables whose plain values are shown, and values that any variable may show.
- name: harmless-variables
  words: [HOST, HOSTS, HOSTNAME, PORT, DB, DATABASE, SCHEMA, USER, USERNAME, ENV, ENVIRONMENT, PROFILE, PROFILES,
    LEVEL, DIR, PATH, MODULE, VERSION, TAG, IMAGE, TZ, UID, GID, TIMEOUT, WORKERS, JOIN, MODULES, ADDR, SERVER, SERVERS, DOMAIN,
    MODE, DRIVER, DIALECT, LIMIT, SIZE, BYTES, MS, REGION, DB_NAME, DATABASE_NAME, DB_CONNECTION, AUTH_METHOD,
    APIKEY_USERS, ROOT_USERS, ADMINLIST_USERS, READONLY_USERS, ADDRESS, ENDPOINT, ORIGIN, ORIGINS, BROKERS, FILE,
    FORMAT, TYPE, BACKEND, PROVIDER, ENGINE, MODEL, PROTOCOL, SCHEME, SSLMODE, ALGORITHM, POLICY, STRATEGY, ENCODING, CHARSET,
    LANG, LANGUAGE, LOCALE, TIMEZONE, BUCKET, QUEUE, ENABLED, PROFILES_ACTIVE, APP_NAME, PROJECT_NAME, SERVICE_NAME,
    SERVER_NAME, HOST_NAME, DOMAIN_NAME, USER_NAME, BUCKET_NAME, QUEUE_NAME, MODEL_NAME, CLUSTER_NAME, PUID, PGID]
- name: harmless-values
  words: ["true", "false", "yes", "no", "on", "off", "0", "1", localhost, 127.0.0.1, 0.0.0.0, production,
    development, staging, debug, info]
# A variable with one of these words in its name shows any number, or a program's options.
- name: quantity-variables
  words: [MAX, MIN, LIMIT, SIZE, COUNT, PORT, TIMEOUT, INTERVAL, TTL, SECONDS, MINUTES, MEMORY, UID, GID]
- name: option-variables
  words: [OPTS, OPTIONS, ARGS, FLAGS]
