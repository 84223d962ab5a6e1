# The files that a briefing may quote, and what their lines mean. Names may have the wildcards of a shell.

# SourcePolicy
- name: code-endings
  words: [py, js, mjs, cjs, jsx, ts, mts, tsx, vue, svelte, astro, java, kt, kts, scala, groovy, go, cs, fs,
    vb, php, rb, rake, erb, rs, swift, c, h, cc, cpp, hpp, ex, exs, erl, lua, pl, dart, r, sh, bash]
- name: data-endings
  words: [log, txt, out, err, md, mdx, rst, adoc, csv, tsv, jsonl, ndjson, geojson, ipynb, har, eml, sarif,
    db, sqlite, sqlite3, rdb, aof, dump, dat, bak, old, orig, tmp, pid, patch, diff, lock, sum, map,
    tsbuildinfo, snap, pem, crt, cer, csr, pub, asc, gpg, ppk, p8, ovpn, tfstate, tfvars, svg, png, jpg, jpeg,
    gif, webp, ico, pdf, woff, woff2, ttf, mp3, mp4, zip, gz, tgz, tar, jar, class, pyc, so, o, dll, exe]
# Only code and manifests are read in these.
- name: data-folders
  words: [data, uploads, media, storage, backup, backups, dumps, exports, volumes, fixtures, logs, certs,
    keys, ssl, letsencrypt, sessions, dist, build, out]
- name: closed-folders
  words: [node_modules, __pycache__, site-packages, venv, vendor, target, obj, dist, generated, coverage, tmp,
    secrets, secret, credentials]
- name: closed-files
  words: ["secret.*", "secrets.*", "*[-_.]secret.*", "*[-_.]secrets.*", "credentials.*", "*credential*.json",
    "*secret*.json", "*service*account*.json", "*key*.json", "*token*.json", "cookies.*", auth.json, acme.json,
    "id_rsa*", "id_ed25519*", "id_ecdsa*", "*kubeconfig*", "*keyfile*", "*pass*file", "*token*file",
    "*secret*file", "*dump*.sql", "*backup*.sql", "*-lock.*", "*.min.*"]
# Read although they are hidden, have no ending, or have that of data.
- name: open-names
  words: [.docker, .devcontainer, "*.dockerignore", .env, ".env.*", .nvmrc, .node-version, .python-version,
    .ruby-version, .tool-versions, ".eslintrc*", .babelrc, .htaccess, "*requirements*.txt", "constraints*.txt",
    cmakelists.txt, "dockerfile*", containerfile, makefile, procfile, gemfile, pipfile, rakefile, caddyfile,
    corefile, crontab, default]

# ProjectSources
- name: tests
  words: ["*/test/*", "*/tests/*", "*/__tests__/*", "*/spec/*", "*/e2e/*", "*/docs/*", "*/examples/*", "*/test_*",
    "*_test.*", "*.test.*", "*.spec.*", "*.example", "*.sample"]

# Lead
- name: launchers
  words: ["SpringApplication.run(", "runApplication<", "Quarkus.run(", "Micronaut.run(",
    "execute_from_command_line(", "get_wsgi_application(", "get_asgi_application(", "uvicorn.run(",
    "exit(main())", "Rails.application.initialize!", "app.Run()", "hain.doFilter(", "await call_next("]

# WordSearch: the word before a name that is being defined.
- name: defining
  words: [class, struct, interface, enum, record, def, func, fn, function, model, TABLE, EXISTS]

# RouteSearch: what a line has that declares a route.
- name: routing
  words: ["app.", "outer.", "Router(", "Mapping(", "route(", "Route", "Blueprint(", "Handle", ".Map", ".GET(", ".POST(", "Path("]

# ServiceSetup
- name: configuration
  words: ["application*.yml", "application*.yaml", "application*.properties", "appsettings*.json", settings.py,
    "config.*", "next.config.*", "vite.config.*", "nuxt.config.*", tsconfig.json, "nginx*.conf", database.yml,
    pom.xml, "build.gradle*", gradle-wrapper.properties, "*.csproj"]

# SecretMarks: the last words of variables whose plain values are shown, and values that any variable may show.
- name: harmless-variables
  words: [HOST, HOSTS, HOSTNAME, PORT, DB, DATABASE, SCHEMA, USER, USERNAME, ENV, ENVIRONMENT, PROFILE, PROFILES,
    LEVEL, DIR, PATH, MODULE, VERSION, TAG, IMAGE, TZ, UID, GID, TIMEOUT, WORKERS]
- name: harmless-values
  words: ["true", "false", "yes", "no", "on", "off", "0", "1", localhost, 127.0.0.1, 0.0.0.0, production,
    development, staging, debug, info]
