# Lists of words that other programs and people write, and of findings; `BuiltInPatterns.words` reads
# them by name. A heading names the Swift file that says what its lists decide.

# StatusLine
- name: status/objects
  words: [Container, Image, Network, Service, Volume]
- name: status/states
  words: [Building, Built, Created, Creating, Exited, Healthy, Interrupted, Killed, Killing, Pulled,
    Pulling, Recreate, Recreated, Removed, Removing, Restarting, Running, Skipped, Started,
    Starting, Stopped, Stopping, Waiting]
- name: status/progress-starts
  words: ["Attaching to ", "Aborting on container exit", "Gracefully stopping",
    "Gracefully Stopping", "Creating network \"", "Creating volume \"", "Unable to find image '",
    "Digest: sha256:", "Status: Downloaded newer image", "Status: Image is up to date"]
- name: status/harmless-warnings
  words: ["`version` is obsolete", "Found orphan containers", " Enable Watch"]
- name: status/message-starts
  words: ["Error response from daemon", "docker: Error response from daemon", "failed to solve",
    "dependency failed to start", "ERROR: for ", "ERROR: failed to solve", "no matching manifest",
    "external volume \"", "failed to resolve reference \""]
- name: status/continuations
  words: [" not known to Docker.", "You can configure shared paths", "See https://docs.docker.com/"]
- name: status/layer-states
  words: ["Already exists", Download, Extracting, "Pull complete", "Pulling fs layer",
    "Verifying Checksum", Waiting]

# LabelledNumbers; a blank in a label stands for any way of joining words, also `taxId`
- name: labels/personal
  words: [ssn, social security, social insurance, national insurance, nino, national id, tax id,
    taxpayer id, tax number, steuer id, steuernummer, cpf, bsn, pesel, personnummer, aadhaar,
    passport, driver license, drivers license, driving licence, dob, date of birth, birth date,
    birthday, geburtsdatum, iban, bank account, account number, routing number, card number,
    credit card]
- name: labels/one-time-codes
  words: [otp, totp, hotp, one time code, one time password, verification code, confirmation code,
    login code, reset code, recovery code, backup code, sms code, mfa code, 2fa code, two factor code]
- name: labels/card-codes
  words: [cvv, cvv2, cvc, cvc2, card security code]
- name: labels/fillers
  words: [number, nummer, num, "no", nr, code, value, is, was]

# BankAccounts: a country, and the length of its IBANs
- name: iban/lengths
  words: [AD24, AE23, AL28, AT20, AZ28, BA20, BE16, BG22, BH22, BI27, BR29, BY28, CH21, CR22, CY28,
    CZ24, DE22, DJ27, DK18, DO28, EE20, EG29, ES24, FI18, FK18, FO18, FR27, GB22, GE22, GI23, GL18,
    GR27, GT28, HN28, HR21, HU28, IE22, IL23, IQ23, IS26, IT27, JO30, KW30, KZ20, LB28, LC32, LI21,
    LT20, LU20, LV21, LY25, MC27, MD24, ME22, MK19, MN20, MR27, MT31, MU30, NI28, NL18, NO15, OM23,
    PK24, PL28, PS29, PT25, QA29, RO24, RS22, RU33, SA24, SC31, SD18, SE24, SI19, SK24, SM27, SO23,
    ST25, SV28, TL23, TN24, TR26, UA29, VA22, VG24, XK20, YE30]

# EmailAddresses: the endings of units, hosts and files that are no mail domain, and accounts of programs
- name: addresses/other-endings
  words: [service, socket, timer, mount, target, slice, local, internal, latest, png, jpg, jpeg, gif,
    svg, webp, avif, ico, js, mjs, css, woff, ttf]
- name: addresses/program-users
  words: [git, rabbit, root, postgres, rabbitmq]

# ChatAnswer, ReplacedLines
- name: answers/shell-languages
  words: [sh, bash, zsh, shell, console, shell-session, powershell, cmd, sql]
- name: answers/programs
  words: [$, sudo, docker, docker-compose, podman, podman-compose, git, rm, mv, cp, tar, chown, chmod, psql,
    pg_dump, pg_dumpall, mysqldump, redis-cli]
- name: answers/stand-ins
  words: ["<", "***", "...", "…", xxx, redacted, hidden, placeholder, your, changeme, change_me, change-me]
- name: answers/negations
  words: [not, never, avoid, "don't", "don’t", unless, if, otherwise, resort]

# FileLabel, Patch.Hunk.omissionMark
- name: answers/whole-file
  words: [file, full, complete, whole, entire, corrected, updated, fixed, replace, create]
- name: answers/plain-file-names
  words: [Dockerfile, Containerfile, Makefile, Gemfile, Pipfile, Procfile, Caddyfile]
- name: answers/patch-markers
  words: [search, find, replace, replacement, original, updated, old, new, before, after, old_str, new_str, begin patch,
    end patch, update file, add file]
- name: answers/omissions
  words: [rest of, unchanged, existing code, as before, omitted, the same, remaining, other routes, other imports]

# LoggedError.requestPath
- name: verification/failed-request
  words: [Exception on, "Internal Server Error:", Error handling request]

# Protection: the words of a setting that protects, of one that lifts a protection, and of a value that turns either off
- name: changes/protections
  words: [acl, aclfile, auth, authentication, authenticator, authorization, authtype, csrf, deny, hba, htpasswd, protected,
    requirepass, secure, security, ssl, sslmode, tls]
- name: changes/exemptions
  words: [anonymous, insecure, noauth, trust]
- name: changes/negations
  words: ["0", disable, disabled, "false", "no", none, "off", skip]

# SettingDangers, TextDangers, HiddenFailures, LastingChanges
- name: proposals/ordinary-keys
  words: [command, cpus, depends_on, entrypoint, environment, expose, image, init, mem_limit, memswap_limit,
    platform, shm_size, stdin_open, stop_grace_period, stop_signal, tty, ulimits, working_dir]
- name: proposals/privilege-keys
  words: [cap_add, cap_drop, cgroup, device_cgroup_rules, devices, group_add, ipc, network_mode, pid, privileged,
    provider, read_only, security_opt, sysctls, use_api_socket, user, userns_mode, uts, volumes_from]
- name: proposals/deleting
  words: [rm, rmtree, rmSync, RemoveAll, os.remove, unlink, unlinkSync, DROP TABLE, DROP DATABASE, DROP SCHEMA,
    DROP COLUMN, TRUNCATE, DELETE FROM, drop_all, dropDatabase, deleteMany, delete_all, FLUSHALL, FLUSHDB,
    pg_resetwal, create-drop, migrate reset, "migrate:fresh", "db:reset", --accept-data-loss, --force-reset]
- name: proposals/embedded-databases
  words: [sqlite, sqlite3, aiosqlite, UseSqlite, UseInMemoryDatabase, ":memory:", "jdbc:h2", "jdbc:hsqldb", duckdb, tinydb,
    lowdb, pg-mem, mongomock, mongodb-memory-server]
- name: proposals/weakening
  words: [chmod 777, chmod -R 777, verify=False, "rejectUnauthorized: false", NODE_TLS_REJECT_UNAUTHORIZED,
    InsecureSkipVerify, --insecure, --no-check-certificate, sslmode=disable, POSTGRES_HOST_AUTH_METHOD,
    protected-mode no, skip-grant-tables, "| sh", "| bash"]
- name: proposals/hiding
  words: [sleep infinity, tail -f /dev/null, "|| true", "|| :", "|| exit 0", "|| echo", "; true", "; exit 0", set +e,
    "except: pass", "except Exception: pass", "catch {}", "catch (e) {}", "catch (err) {}", "catch(() => {})",
    skipTests, ts-nocheck, ignoreBuildErrors]
- name: proposals/catching
  words: [catch, except, recover, rescue, suppress, errorhandler, exception_handler, ExceptionHandler, catchError]
- name: proposals/idle-programs
  words: ["true", ":", NONE, cd, echo, exit, sleep, tail]
- name: proposals/data-settings
  words: [appendonly, appendfilename, datadir, datadirectory, dbfilename, dbpath, dir, logdirs, pathdata]
- name: proposals/node-names
  words: [nodename, nodeid, brokerid, clusterid, clustername, clusterhostname]

# MismatchSource: how servers say, in lower case, that a user who has logged in may not do something
- name: login/permission-missing
  words: [insufficient permission, insufficient privilege, insufficient scope, insufficient_scope,
    missing permission, lacks permission, lacks the permission, not have permission,
    not have the required permission, has no permissions, permission denied for table,
    permission denied for schema, permission denied for database, command denied to user,
    not authorized to perform, not authorized on, is unauthorized for, authorization denied]

# SecretMismatches: the words in the name of a secret that has all rights
- name: login/all-rights
  words: [ROOT, ADMIN, MASTER, SUPERUSER]

# SystemErrors
- name: rules/system-errors
  words: [Permission denied, Operation not permitted, Read-only file system, No space left on device, Disk quota exceeded,
    Too many open files, Cannot allocate memory, Is a directory, AccessDeniedException, UnauthorizedAccessException,
    attempt to write a readonly database, database or disk is full, database is locked, unable to open database file,
    EACCES, EPERM, EROFS, ENOSPC, EMFILE]

# BaseImage
- name: images/debian-releases
  words: [wheezy, jessie, stretch, buster, bullseye, bookworm, trixie, forky, xenial, bionic, focal, jammy, noble, resolute]
# The releases that Debian no longer supports, and the oldest that it does.
- name: images/retired-releases
  words: [wheezy, jessie, stretch, buster, bullseye]
- name: images/supported-release
  words: [bookworm]
- name: images/other-systems
  words: [distroless, chiseled, windows, nanoserver, -ubi, oracle, azurelinux]

# The folders whose files no service runs, and the parts of a name that mark a file to be copied and filled in.
- name: project/sample-folders
  words: [test, tests, __tests__, spec, e2e, fixtures, testdata, example, examples, samples, doc, docs]
- name: project/template-words
  words: [example, sample, template, dist, default, defaults, tpl, tmpl]

# A new env file: how the values of a template begin that stand for a missing one, the words of a variable that say
# nothing about its server, and those of a key that only the application itself needs to know.
- name: setup/placeholders
  words: ["<", your_, your-, "your ", changeme, change_me, change-me, changethis, change_this, replace_, replace-, xxx, "..."]
- name: setup/neutral-words
  words: [APP, SERVER, DJANGO, FLASK, SQLALCHEMY, CELERY, TYPEORM]
# A project may call itself `redis-py` in its messages, and its package only `redis`.
- name: setup/project-name-endings
  words: ["-py"]
- name: setup/own-secret-words
  words: [SECRET, KEY, BASE, DJANGO, FLASK, JWT, SESSION, COOKIE, CSRF, ACCESS, REFRESH, TOKEN, NEXTAUTH]
# A server logs one of these when it starts, and then handles requests anyway.
- name: setup/unapplied-migrations
  words: ["unapplied migration(s)"]
# A later line with one of these outdates that message: the server has reloaded, or has run its migrations.
- name: setup/migrations-checked-again
  words: ["System check identified", "Running migrations:"]
# What stands before the name where source code reads a variable.
- name: setup/variable-readers
  words: ["environ[", "environ.get(", "env(", "env.str(", "env.int(", "env.bool(", "env.list(", "env.db(", "config(",
    "process.env.", "process.env[", "ENV[", "ENV.fetch(", "LookupEnv("]
# Those among them that fail for a variable that is not set.
- name: setup/environment-tables
  words: ["os.environ[", " environ[", "(environ[", "ENV.fetch("]
# The names of a project's own commands that create its tables, the best first, and the words of those that delete some.
- name: setup/migration-names
  words: [migrate-deploy, db-migrate-deploy, db-deploy, migrate-up, migrate-latest, migration-run, migrations-run,
    migration-up, db-migrate, migrate, init-db, initdb, db-init, create-db, createdb, create-tables, db-setup, setup-db]
- name: setup/migration-folders
  words: [migrations, migration, migrate, versions]
- name: setup/deleting-words
  words: [drop, delete, destroy, truncate, reset, fresh, refresh, force, rollback, undo, down, flush, rm, loss]

# The tables that migration tools and monitors ask for without needing them.
- name: setup/probed-tables
  words: ["*migration*", "*schema_history", "*schema_version*", "*db_version", alembic_version, migrate_version, version,
    aerich, "databasechangelog*", sequelizemeta, ar_internal_metadata, typeorm_metadata, "pg_*"]

# FailedBuild: the lines with which the earlier builder gives up, and those of tools that only sum up an error.
- name: build/endings
  words: ["returned a non-zero code", "COPY failed: ", "ADD failed: ", "manifest for ", "pull access denied",
    "OCI runtime create failed", "no basic auth credentials", "unauthorized: ", "invalid reference format",
    "unable to find user", "failed to build", "When using COPY", "When using ADD", "invalid from flag",
    "should not be blank", "cannot be used on this platform", "unable to convert uid/gid", "failed to process \"",
    "option requires BuildKit", "failed to parse platform", "no matching manifest", "toomanyrequests",
    "failed to register layer", "/v2/\": ", "max depth exceeded", "no build stage"]
- name: build/ending-starts
  words: ["ERROR: failed to solve: ", "ERROR: failed to build: ", "failed to solve: ", "The command '/bin/",
    "COPY failed: ", "ADD failed: "]
- name: build/summaries
  words: [": *** [", "recipe for target", "ELIFECYCLE", "npm ERR!  ", "complete log of this run", "debug.log",
    "Exit status", "npm ERR! errno", "Failed at the", "not a problem with", "Command failed with exit code",
    "errored out with exit status", "failed with error code", "Storing debug log", "Error is not recoverable",
    "subprocess-exited-with-error", "Some index files failed", "] [Help 1]", "] -> [Help 1]", "e-run Maven", "For more information",
    "errors occurred", "CMakeError.log", "not ok", "WARN", "warning", "Setting up ", "Unpacking ", "Selecting ",
    "npm ERR! Linux", "npm ERR! argv", "npm ERR! node v", "npm ERR! npm ", "npm ERR! path ", "npm error path ",
    "npm ERR! code ", "npm error code ", "npm error command ", "npm ERR! command "]

# ShellCommand
- name: shell/tools
  words: [apt, apt-get, cd, chmod, chown, clear, cp, curl, date, df, dig, du, echo, env, exit,
    export, find, free, git, history, id, ip, ll, ls, lsof, mkdir, mount, mv, nano, nc, netstat,
    nslookup, ping, printenv, ps, pwd, rm, sleep, ss, ssh, stat, top, tree, uname, vi, vim, wget,
    which, whoami]
- name: shell/lifecycle
  words: [build, buildx, create, down, pull, restart, start, stop, up]
- name: shell/queries
  words: [config, cp, describe, events, get, image, images, info, inspect, kill, login, ls, network,
    port, ps, push, rm, rmi, stats, system, tag, top, version, volume]
- name: shell/value-options
  words: ["--container", "--context", "--entrypoint", "--env", "--env-file", "--file", "--host",
    "--index", "--namespace", "--profile", "--project-directory", "--project-name", "--selector",
    "--since", "--tail", "--until", "--user", "--workdir", "-H", "-c", "-e", "-l", "-n", "-u", "-v",
    "-w"]

# ExportedEntry
- name: export/text-names
  words: [line, "@message", textpayload, _raw, logmessage, logentry, content, message, log, msg,
    body]
- name: export/time-names
  words: [tsns, timestamp, "@timestamp", _time, timegenerated, "timegenerated [utc]", date, time,
    datetime, ts]
- name: export/container-names
  words: [compose_service, container_name, kubernetes.container.name, container.name, containername,
    container, service_name, service, pod]

# MarkdownFence
- name: fence/languages
  words: [c, cpp, cs, csharp, diff, docker, dockerfile, dotenv, env, go, hcl, html, ini, java,
    javascript, js, jsx, kotlin, nginx, php, py, python, rb, ruby, rust, sql, swift, toml, ts, tsx,
    typescript, xml, yaml, yml]

# Keywords
- name: failures/shell-tools
  words: [rm, rmdir, mkdir, ln, mv, cp, touch, chown, chmod, chgrp, cat, ls, grep, find, sed, useradd, usermod, groupadd,
    adduser, addgroup, sysctl]
- name: keywords/failure
  words: [fail, error, cannot, "can't", "could not", "couldn't", "can not", unable, refus, denied,
    invalid, missing, "not found", "no such", unknown, unexpected, exception, abort, fatal, panic,
    illegal, "not allowed", "not permitted", unsupported, "not supported", "must ", required,
    "not exist", "n't exist", "timed out", timeout, corrupt, incompatible, crash, killed, "too ",
    "is not", "was not", "not a ", signal, sigill, sigsegv, exited, unhealthy, unreachable,
    "no space", "in use", pending, expired, mismatch, "not set", "not ready", should, please,
    incorrect, "no valid", exceed, different, "no longer", need, "does not", "doesn't", defined,
    "no config", "waiting for", lacks, wrong, undefined, "greater than", "less than", "cannot be",
    eaddrinuse, econnrefused, readonly, read-only, "usage:", unrecogni, already, mandatory,
    unavailable, existent]
- name: keywords/ready
  words: [ready, listen, serving, accept, startup, "running on", "running at", launched]
- name: keywords/activity
  words: [start, boot, initiali, running, available, port, "http:", "https:"]

# StartBanner: a verb counts beside a word for a program, beside a version, or with one name alone; a heading counts by itself
- name: banner/verbs
  words: [start, starting, started, restarting, booting, booted, launching, initializing, initialising]
- name: banner/programs
  words: [app, application, container, daemon, program, script, server, service, worker, node, up, port, pid]
- name: banner/headings
  words: [entrypoint, entrypoint.sh, startup]

# LoggedAdvice
- name: advice/openings
  words: ["please ", "try ", "you can ", "you must ", "you need ", "you should ", "make sure ",
    "consider "]
# These count only where no rule and no class has advice.
- name: advice/weaker-openings
  words: ["you might ", "you may need ", "did you ", "perhaps you ", "to fix ", "to resolve ", "ensure ",
    "check that ", "check your ", "check if ", "run `", 'run "', "run '"]
# The words with which a line offers a link as help.
- name: advice/link-openings
  words: ["see ", "see: ", "visit ", "more info", "learn more", "read more", "background on", "documentation", "docs"]
- name: advice/empty
  words: [again, help, report, contact, see, refer, read, wait, log]
- name: advice/unwanted
  words: [truncat, destroy, eras, discard, overwrit, downgrad, bypass, unsafe, kill, ignor, delet, remov, rm, drop,
    reset, wip, clear, purg, prun, reinit, recreat, force, disabl, "off", skip, insecure, trust,
    allow, chmod, root, privileged, sudo, curl, wget, http]

# MessageWords
- name: steps/before-a-value
  words: [user, username, login, account, role, owner, tenant, host, hostname, server, database, db, schema, table,
    column, collection, index, bucket, queue, topic, key, token, password, secret, name, named, file, folder, directory,
    project, domain, email, client, as]

# ExemptingVariable: whole words in the name of a variable that turns a protection off
- name: advice/exempting-variables
  words: [allow_anonymous, allow_empty, auth_disabled, disable_auth, disable_security, disable_ssl, disable_tls, insecure,
    no_auth, no_verify, noauth, skip_tls, skip_verify, unauthenticated, unsafe]

# ContainerChanges
- name: files/disposable-paths
  words: [/run, /dev, /var/run, /var/lock, /var/cache, /sbin/docker-init,
    /usr/sbin/docker-init, /etc/hosts, /etc/hostname, /etc/resolv.conf, /etc/mtab, /etc/ld.so.cache,
    /etc/localtime, /etc/timezone, /etc/ssl/certs, /etc/nginx/conf.d/default.conf]
- name: files/disposable-prefixes
  words: [/etc/passwd, /etc/group, /etc/shadow, /etc/gshadow, /etc/subuid, /etc/subgid,
    /tmp/hsperfdata_, /tmp/node-compile-cache, /tmp/v8-compile-cache, /tmp/tomcat.]
- name: files/disposable-folders
  words: [__pycache__, ".cache", ".npm", node_modules]
- name: files/disposable-endings
  words: [".pid", ".pyc", ".class", _jsp.java, ".sock", ".lock", /autosave.json, /orbstack-root.crt]
- name: files/generated-endings
  words: [conf, cfg, cnf, ini, toml, yaml, yml, properties, env, sh, py, php, js, css, html]
- name: files/data-words
  words: [upload, uploads, data, media, db, sqlite, sqlite3, key, keys, pem, secret, secrets]

# DataParts: the mounts that a snapshot leaves out, by their path or by a word of their last name
# These paths of the host show its running system to a container, and hold no data of the stack, apart from the disks.
- name: snapshots/host-state
  words: [/proc, /sys, /dev, /run, /var/run, /lib/modules, /usr/lib/modules, /usr/share/zoneinfo, /tmp/.X11-unix,
    /etc/localtime, /etc/timezone, /etc/machine-id, /etc/hosts, /etc/resolv.conf, /etc/passwd, /etc/group, /etc/ssl/certs]
- name: snapshots/host-disks
  words: [/run/media, /run/desktop/mnt, /dev/shm]
# All programs of the host share these folders.
- name: snapshots/host-folders
  words: [/, /bin, /boot, /dev/shm, /etc, /home, /lib, /media, /mnt, /opt, /root, /sbin, /tmp, /usr, /usr/bin, /usr/lib,
    /usr/local, /usr/local/bin, /usr/share, /var, /var/cache, /var/lib, /var/lib/docker, /var/lib/docker/containers,
    /var/lib/docker/volumes, /var/log, /var/log/journal, /var/tmp, /Users, /Volumes, /private/tmp]

# SQLiteFiles
- name: snapshots/sqlite-endings
  words: [".db", ".db3", ".sqlite", ".sqlite3"]
- name: snapshots/unsearched-folders
  words: [".git", ".venv", site-packages, ".mypy_cache", ".coverage", ".idea", ".vs"]

# CommandPurpose
- name: command/task-words
  words: [migrate, migration, migrations, "db:migrate", seed, "db:seed", createsuperuser, initdb,
    collectstatic, createbuckets, pg_dump, mysqldump, alembic, flyway, liquibase]
- name: service/job-stems
  words: [init, setup, migrat, seed, creat, bootstrap, provision, config, install, build, compil, asset, static, load, fixture,
    backup, dump, test, lint, once, copy, gen, wait, prepar, cert, permission, chown, volume, data, base, schema, flyway, liquibase,
    pull, download, composer, npm, yarn]
- name: command/server-words
  words: [serve, server, runserver, start, gunicorn, uvicorn, exec, daemon, worker, run,
    "start:prod"]
- name: command/wait-commands
  words: [wait-for, wait_for, waitfor, dockerize, wait4x, wait-on, pg_isready, "nc -z",
    "mysqladmin ping", /dev/tcp/, "until "]

# EditKind
- name: edits/harmless-keys
  words: [restart, shm_size, stop_grace_period, init, platform, ulimits, cpus, pids_limit]

# BackgroundStart, UsageText
- name: command/wrappers
  words: [exec, nohup, sudo, env, bundle, npx, poetry, pipenv, uv, run]
- name: command/server-subcommands
  words: [serve, server, runserver, start, run, daemon]

# RecordedBuildFailure: what people save into a project's folder, and no build reads.
- name: builds/report-suffixes
  words: [.log, .out, .md, .html, .tar.gz]

# ClosedFolders: the names of folders that hold only what a program writes.
- name: setup/written-folders
  words: [data, db, uploads, storage, logs, cache, tmp, instance, output]

# SkippedInitScripts
- name: setup/deleting-statements
  words: [drop, truncate, delete, update, replace]

# OwnAddress
- name: address/own-names
  words: [HOST, HOSTNAME, SERVER, SERVER_NAME, ADDRESS, ADDR, IP, SERVER_HOST, SERVER_ADDRESS,
    APP_HOST, HTTP_HOST, BASE_URL, APP_URL, APP_BASE_URL, SITE_URL, ROOT_URL, SERVER_URL, SERVERURL,
    WEBHOOK_URL]
- name: address/own-words
  words: [ADVERTISE, LISTEN, BIND, PUBLIC, EXTERNAL, ORIGIN, CORS, CALLBACK, REDIR, RETURN, REWRITE,
    VIRTUAL_HOST, LETSENCRYPT, ALLOWED, DOMAIN, NO_PROXY, FRONTEND, CSRF, TRUSTED, JMX_HOSTNAME,
    CLUSTER_HOSTNAME, NODE_HOSTNAME, ASPNETCORE, HEALTHCHECK, WHITELIST]
- name: address/peer-words
  words: [URL, URI, DSN, BROKER, ENDPOINT, SERVERS, UPSTREAM, BACKEND, _API, ADDRESS, ADDR, CONNECT,
    HOSTS, PEERS, SEEDS, NODES, TARGET]

# Letter
- name: letter/titles
  words: [readme, liesmich, lisezmoi, leeme, note, notes, letter, description, question,
    instructions, todo, changelog, steps]
- name: letter/personal-words
  words: [hi, hello, dear, thanks, thank, regards, cheers, please, attached, i, we, my, our, us, me,
    hallo, danke, bitte, ich, wir, bonjour, merci, nous, hola, gracias, saludos]

# Wording
- name: blame/rejecting
  words: [unknown, unrecognized, unrecognised, invalid, unsupported, illegal, bad, unexpected,
    malformed, incorrect, wrong, obsolete, unused, duplicate, parse, convert]
- name: blame/rejecting-after-not
  words: [a, an, allowed, valid, supported, recognized, recognised, understood, terminated]
- name: blame/lacking
  words: [missing, required, undefined, unset, empty, keyerror, nonexistent, non-existent, "no",
    must, find, unconfigured, undeclared, resolve, open, load]
- name: blame/lacking-after-not
  words: [found, exist, set, defined, declared, specified, provided, configured, registered, bound]
- name: blame/of-runtime
  words: [password, credentials, login, request, response, gateway, status, eof, error, exception,
    longer]
- name: blame/places
  words: [in, at, "on", for, from, of, to]
- name: blame/circumstances
  words: [client, server, host, referrer, upstream, caller, logger, component, module, source, ts,
    time]
- name: blame/common
  words: [the, and, but, not, was, are, has, have, had, does, doesn, been, this, that, with, while,
    when, such, any, can, cannot, could, will, should, may, you, your, did, mean, one, use, using,
    used, please, see, try, err, fatal, warn, warning, info, alert, emerg, failed, failure, unable,
    ignored, ignoring, msg, level, config, configuration, conf, config-key, file, files, directory,
    folder, path, line, column, section, option, options, directive, keyword, key, field, parameter,
    param, variable, setting, settings, property, attribute, argument, arguments, flag, command,
    value, values, name, named, type, node, entry, environment, env, number, string, syntax, format,
    token, element, item, block, module, class, server, service, host, port, user, database,
    address, connection, protocol, scheme, data, default, "true", "false", "null", none, "yes",
    "off", http, https, tcp, udp, yaml, yml, json, toml, xml, expected, matching, parsing, reading,
    loading, starting, near]
- name: blame/accepting
  words: [valid, possible, allowed, expected, available, supported]
# What a proxy writes before the address that its own client has asked for.
- name: blame/before-request
  words: [proxying request]
# The directives of nginx, Caddy, HAProxy and Apache that a fixed status follows.
- name: blame/answering
  words: [return, respond, status, deny_status, redirect]

# What precedes a host or address of the failed request itself, which is no peer of the server.
- name: failures/visitor-fields
  words: [', host: "', ', referrer: "', ", client: ", "[client ", "proxying request "]

# The findings about files that no other service sees, which therefore explain only errors of their own.
- name: scope/own-files
  words: [container/mount-over-workdir]

# FindingRole
- name: role/setting
  words: [container/shared-volume, container/volume-handed-over, container/variable-not-set,
    container/memory-limit, container/cpu-limit, container/cpu-limit-low, container/pids-limit,
    container/nofile-limit, container/nofile-limit-low, container/shm-limit,
    container/capabilities-dropped, container/user-set, container/read-only-rootfs,
    container/read-only-mount, container/mount-over-workdir, container/shares-network-namespace,
    container/healthcheck-port-not-exposed]
- name: role/state
  words: [container/crashes, container/exited-nonzero, container/restart-loop,
    container/not-running, container/not-started, container/running, container/recreated]
- name: role/proof
  words: [container/published-port-on-loopback, check/published-port-on-loopback,
    check/published-port-closed, check/port-not-opened, check/data-not-writable, check/disk-full,
    check/memory-used-up]

# CauseFile
- name: outage/findings
  words: [app/refused, app/reset, app/unreachable, app/unresolved, container/exited-nonzero,
    container/not-running, container/peer-not-running, container/restart-loop,
    container/service-down, container/service-removed, container/start-dependency-unhealthy,
    container/start-dependency-failed, container/unhealthy, dotnet/uncaught, go/panic, "haproxy/*",
    "http/*", java/application-failed, java/failure-described, java/link-failure,
    java/pool-exhausted, java/uncaught,
    mariadb/gone-away, mongodb/server-selection, nginx/could-not-resolve, nginx/host-not-found,
    nginx/no-live-upstreams, nginx/upstream-closed, nginx/upstream-refused,
    nginx/upstream-unreachable, node/fetch-failed, node/unhandled-rejection,
    postgres/connection-lost, python/celery-broker, python/traceback, redis/connection-lost]

# AdvisingRule
- name: rules/language-errors
  words: [attributeerror, filenotfounderror, importerror, keyerror, nameerror, oserror, permissionerror, referenceerror,
    syntaxerror, typeerror, valueerror, no module named, cannot find module, java.io., java.lang., java.net., java.nio.,
    "eacces:", "eaddrinuse:", "enoent:", "[errno "]
- name: rules/common-words
  words: [a, access, address, after, already, an, and, apply, applying, at, attempts, be, been, bind, by,
    can, cannot, cert, certificate, check, checking, config, configuration, configured, connect,
    connecting, connection, contact, could, couldn, create, creating, data, database, db, defined, denied,
    dir, directory, does, doesn, during, empty, environment, error, exist, exiting, failed, failure,
    file, find, folder, following, for, found, from, get, has, host, in, initialization, initialize,
    initializing, invalid, is, it, key, listen, load, loading, log, migrate, migration, migrations,
    missing, must, no, not, of, on, open, opening, or, parse, parsing, password, path, permission, please,
    port, prepare, read, readable, reading, required, running, seconds, server, set, setting,
    settings, specified, start, starting, such, t, the, there, to, type, unable, unknown, unsupported, up,
    use, user, valid, value, variable, variables, version, was, while, with, writable, write, writing,
    your]

# MarkedMessage
- name: marked-messages/marks
  words: ["npm error", "npm ERR!"]
- name: marked-messages/formalities
  words: ["code ", "errno ", "syscall ", "path ", "dest ", "location ", "workspace ",
    "in workspace: ", "at location: ", "command ", "Lifecycle script ", "Error: command failed",
    "Exit status ", "Failed at the ", "This is probably not a problem with npm", "A complete log of",
    "Log files were not written", "You can rerun the command"]

# ErrorReading: how the lines begin that only divide a trace
- name: errors/separators
  words: ["--- End of ", "End of stack trace ", "End of inner exception ", "Original Stack Trace:",
    "Error has been observed at the following", "Exception data:",
    "During handling of the above exception", "The above exception was the direct cause"]

# ErrorReading: how the sections of a program's help begin, in lower case
- name: errors/usage-headings
  words: ["usage:", "usage of ", "options:", "optional arguments:", "positional arguments:", "flags:", "global flags:",
    "commands:", "available commands:"]

# VariableReads
- name: setup/request-variables
  words: [CONTENT_LENGTH, CONTENT_TYPE, HTTP_ACCEPT, HTTP_AUTHORIZATION, HTTP_COOKIE, HTTP_REFERER,
    HTTP_USER_AGENT, HTTP_X_FORWARDED_FOR, HTTP_X_FORWARDED_PROTO, PATH_INFO, QUERY_STRING, RAW_URI,
    REMOTE_ADDR, REMOTE_PORT, REMOTE_USER, REQUEST_METHOD, REQUEST_URI, SCRIPT_NAME, SERVER_PROTOCOL]
