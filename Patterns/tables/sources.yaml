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

# HarmlessWords: the literals and values that output for other people shows. One of these makes three words a sentence.
- name: grammar-words
  words: [the, an, is, are, was, were, be, been, has, have, had, not, "no", cannot, can, could, should, must, will,
    would, does, do, did, to, for, of, in, "on", at, by, with, without, from, into, and, or, but, if, when, while, than,
    this, that, these, it, its, you, your, we, please, there, here, already, yet, only, all, any, don, doesn, isn]
# Shown even as an argument of a login.
- name: constant-values
  words: ["null", none, nil, utf8, utf-8, utf8mb4, tcp, udp, http, https, require, prefer, disable, verify-full, bearer,
    basic, "::1", host.docker.internal, "1433", "3306", "5432", "5672", "6379", "27017", ":memory:"]
# Endings of files and hosts, beside those of code and data.
- name: name-endings
  words: [com, org, net, io, dev, app, edu, gov, info, biz, co, eu, de, uk, fr, nl, ru, cn, br, local, localhost,
    internal, lan, test, example, invalid, svc, cloud, conf, cfg, cnf, ini, yaml, yml, json, toml, xml, html, htm, css,
    scss, sql, csv, env, sock, properties, template, tmpl, war, wsgi, asgi, db, sqlite, sqlite3, key, prisma, proto,
    service]
# Beside the harmless variables, the last words of settings and functions that take the name of something.
- name: naming-settings
  words: [import, require, include, package, namespace, class, classname, logger, table, tablename, column, field,
    index, topic, channel, exchange, event, method, role, group, owner, job, label, target, upstream, network,
    interface, directory, folder, filename, root, extension, plugin, adapter, handler, formatter, middleware, app,
    encoder, codec, cipher, zone, route, router, entrypoint, resolver, datasource, component, view, layout, theme,
    platform, arch, stage, branch, scope, kind, task, view_name, job_name, related_name, table_name, class_name,
    module_name, file_name, index_name, container_name, pool_name, dbname, workdir, loglevel, datadir, pidfile, logfile,
    use, lib, attribute, selector, from,
    chown]
# Commands and directives of which every argument is a name.
- name: naming-commands
  words: [apt, apt-get, apk, yum, dnf, microdnf, pip, pip3, pipenv, poetry, uv, conda, npm, npx, yarn, pnpm, corepack,
    gem, bundle, composer, cargo, mvn, mvnw, gradle, gradlew, docker-php-ext-install, docker-php-ext-enable,
    docker-php-ext-configure, pecl, a2enmod, a2ensite, mkdir, cd, cp, mv, rm, ln, ls, cat, touch, chmod, chown, chgrp,
    tar, source, which, adduser, addgroup, useradd, groupadd, usermod, gunicorn, uvicorn, celery, daphne, copy, workdir,
    expose, volume, stopsignal, server_name, listen, location, rewrite, try_files, upstream, proxy_pass, fastcgi_pass,
    uwsgi_pass, grpc_pass, reverse_proxy, ssl_ciphers, ssl_protocols, gzip_types, limit_req, limit_req_zone, limit_conn,
    limit_conn_zone, proxy_cache, proxy_cache_path, access_log, error_log, load_module, loadmodule, frontend, backend,
    default_backend, servername, serveralias]
# In a script, a command follows these.
- name: command-prefixes
  words: [run, cmd, entrypoint, healthcheck, onbuild, shell, sudo, exec, time, nohup, if, then, elif, else, do, while,
    until, "!", xargs]
# The last words of functions, and the commands, that write a message.
- name: message-calls
  words: [print, println, printf, puts, echo, log, debug, info, warn, warning, error, errorf, exception, fatal, fatalf,
    critical, panic, raise, throw, abort, die, fail, flash, alert, writeline]
# Words of functions, and commands, that log in or take a key.
- name: login-calls
  words: [login, logon, signin, connect, pconnect, connection, auth, authenticate, authentication, authorize,
    credential, credentials, dial, simplebinds, simplebind, ldapbind, createpool, createtransport, createclient, pdo,
    mysqli, sequelize, chpasswd, ftp, sftp, smtp, imap, pop3, ldap, encrypt, decrypt]
# In a sentence with one of these, only known words are shown.
- name: secret-cues
  words: [password, passwords, passwd, passphrase, passcode, passwort, pass, pw, pwd, secret, secrets, key, keys, token,
    tokens, login, credential, credentials, community, pin, requirepass]
# Sections that assign passwords to users, and sections whose keys may be the secrets.
- name: account-sections
  words: [users, accounts, logins, passwords, credentials]
- name: secret-sections
  words: [map, tokens, keys, apikeys, secrets, passwords, codes]
# A long hexadecimal word after one of these is no key.
- name: id-labels
  words: [id, ids, uuid, guid, trace, traceparent, span, request, req, correlation, sha, sha1, sha256, sha512, md5,
    hash, digest, checksum, etag, commit, revision, rev, ref, fingerprint, container, containers, image, layer, overlay,
    volume, volumes, network, endpoint, sandbox, node, moby, docker, runc, shard, expected, got, actual]
# A value that has only these words, or names of its own file, is harmless. No word here is a likely password.
- name: technical-words
  words: [about, above, accept, access, account, ack, acl, action, activate, active, add, addr, address, after, again,
    against, age, agent, alias, align, allow, allkeys, alpine, also, always, amd64, amount, amqp, analytics, anonymous,
    answer, aof, apache, api, append, application, apply, archive, area, arg, argument, arm64, array, article, artifact,
    artisan, asc, ascii, ask, assert, asset, assign, async, attach, attachment, attempt, audio, audit, author, auto,
    automatic, available, avatar, await, aws, azure, back, background, backoff, backup, bad, balance, bar, base, base64,
    bash, batch, because, before, begin, below, beta, between, big, bin, binary, bind, bit, blank, blob, block, body,
    bookworm, bool, boolean, boot, bootstrap, border, both, bottom, bound, box, bridge, broker, browser, buffer, bug,
    build, builder, bullseye, business, buster, busy, button, byte, cache, calculate, call, callback, cancel, card,
    cart, cascade, case, cat, catalog, catch, category, center, cert, certificate, cgi, chain, change, char, character,
    chart, chat, check, checkout, child, choice, chunk, city, clean, cleanup, clear, cli, click, client, clone, close,
    closing, cluster, code, collect, collection, collectstatic, color, combined, command, comment, commit, common,
    compare, compile, complete, compose, compress, compute, concurrency, condition, config, configuration, configure,
    confirm, conn, console, const, constraint, consume, consumer, contact, contain, container, content, context,
    continue, contrib, control, controller, convert, cookie, core, correct, cors, cost, count, counter, country, cpu,
    crash, create, crit, cron, csrf, curl, currency, current, cursor, custom, customer, daemon, daily, dashboard, data,
    date, datetime, day, debian, decimal, decode, default, define, deflate, delay, delete, deliver, delivery, deny,
    denied, depend, dependency, dependencies, deploy, deployment, deprecated, deps, desc, describe, description, design,
    dest, destination, detail, detect, device, dict, diff, different, direct, directive, disable, discard, disconnect,
    discovery, disk, dispatch, display, dist, div, django, dns, doc, docker, dockerfile, document, done, dotnet, double,
    down, download, draft, drop, dry, dump, duplicate, duration, during, dynamic, each, edit, editor, elastic,
    elasticsearch, element, email, embed, emerg, emit, empty, enable, encode, encrypt, end, engine, enough, ensure,
    enter, entity, entry, enum, equal, err, errno, escape, etc, eval, even, every, everysec, exact, exceed, except,
    exclude, execute, exist, exit, expect, expire, expiry, explicit, export, exporter, express, expression, extend,
    external, extra, extract, factory, failure, fallback, fastapi, fastcgi, fatal, favicon, feature, fetch, filter,
    final, find, finish, first, fix, flag, flask, flex, float, flush, follow, font, footer, force, foreign, forbidden,
    fork, form, forward, forwarded, found, fpm, frame, framework, free, front, full, func, function, gateway, general,
    generate, generic, get, git, github, given, global, golang, graceful, grafana, graph, graphql, grep, grid, grpc,
    guard, gzip, handle, handshake, haproxy, hard, hash, head, header, health, healthy, healthz, heap, heartbeat,
    height, help, helper, hex, hidden, high, history, hit, home, hook, hour, hourly, href, hs256, httpd, httponly, icon,
    identity, idle, ignore, immediate, immutable, implement, inactive, inbound, incoming, increment, inet, inherit,
    init, initial, initialize, inline, inner, input, insecure, insert, inside, inspect, install, instance, instead, int,
    integer, integration, interactive, interval, inventory, invoice, ipv4, ipv6, iso, issue, issuer, item, java,
    javascript, jdbc, jdk, join, journal, jre, jwt, just, kafka, keep, keepalive, keyword, kill, known, kubernetes,
    large, last, latency, latest, launch, layer, lazy, leader, least, leastconn, left, legacy, len, length, less, let,
    letsencrypt, library, license, lifetime, like, line, link, lint, linux, list, listener, literal, live, load, loader,
    loading, location, lock, logfmt, logging, logic, logout, loki, long, lookup, loop, lost, low, lower, lru, lfu, lts,
    machine, mail, mailer, main, make, manage, management, manager, manifest, manual, many, map, mapping, margin,
    mariadb, mark, match, max, maximum, maxmemory, may, media, medium, mem, member, memcached, memory, menu, merge,
    message, meta, metadata, metric, middle, migrate, migration, mime, min, minimal, minimum, minio, minute, mirror,
    miss, missing, mobile, mock, mod, modify, mongo, mongodb, monitor, month, monthly, more, most, mount, move, mqtt,
    msg, multi, multipart, multiple, mutex, mysql, mysqld, name, native, nav, need, nested, network, never, new, next,
    nginx, node, nodelay, noeviction, nofile, noinput, non, noninteractive, nologin, normal, nosniff, note, nothing,
    notice, notification, notify, now, num, number, numeric, oauth, object, octet, offline, offset, old, omit, once,
    one, online, open, openid, openssl, operation, operator, opt, option, optional, oracle, order, orm, other,
    otherwise, out, outbound, outer, output, over, overflow, override, overwrite, own, pad, padding, page, pagination,
    panel, parallel, param, parameter, parent, parse, parser, part, partial, partition, patch, pattern, pause, payload,
    payment, peer, pending, per, percent, perform, period, permanent, permission, permit, persist, persistent, phase,
    phone, photo, php, pick, pid, ping, pipe, pipefail, pipeline, place, placeholder, plain, plan, point, poll, pool,
    pop, position, possible, post, postgres, postgresql, pragma, pre, prefix, preload, prepare, present, preserve,
    preview, previous, price, primary, priority, probe, problem, proc, process, processor, prod, produce, producer,
    product, program, progress, project, prometheus, prompt, prop, property, protect, provide, proxy, prune, psql,
    publish, pull, purge, push, put, pytest, python, python3, quantity, query, question, quiet, quit, quota, quote,
    rabbitmq, rails, random, range, rate, raw, reach, react, read, readonly, ready, real, realm, reason, rebuild,
    receive, recent, recipient, recommend, reconnect, record, recover, recursive, redirect, redis, reduce, ref,
    reference, referer, referrer, refresh, refuse, regex, register, registry, regular, reject, relation, relative,
    release, reload, remain, remote, remove, rename, render, repeat, replace, replica, replication, reply, repo, report,
    repository, req, request, reset, resolve, resource, respond, response, rest, restart, restore, restrict, result,
    resume, retention, retry, retries, return, reuse, revalidate, reverse, review, revision, right, robin, rollback,
    rotate, round, roundrobin, row, rpc, rs256, ruby, rule, runner, running, runserver, runtime, safe, same, sameorigin,
    sample, save, scale, scan, schedule, scheduler, score, scram, scrape, screen, script, scroll, search, sec, second,
    secondary, section, secure, security, sed, see, seed, segment, select, self, send, sender, sent, sentinel, separate,
    sequence, serial, serialize, serializer, serve, session, set, setting, settings, setup, sha1, sha256, sha512, md5,
    shard, share, shop, short, show, shutdown, side, sidekiq, sign, signal, signup, silent, simple, since, single, site,
    skip, sleep, slim, slot, slow, slug, small, smtp, snapshot, socket, soft, some, something, sort, space, span, spec,
    special, specific, split, spring, src, sse, ssh, ssl, stable, stack, standalone, standard, start, starttls, startup,
    stat, state, statement, static, staticfiles, statistic, status, stderr, stdin, stdout, step, still, stock, stop,
    stopped, storage, store, str, stream, strict, string, strip, struct, stub, style, sub, subject, submit, subnet,
    subscribe, subscription, success, successful, such, suffix, sum, summary, supervisor, supervisord, support, swap,
    switch, symbol, sync, syntax, sys, syslog, system, tab, tail, take, team, temp, temporary, tenant, term, terminate,
    text, thread, three, threshold, throttle, through, ticket, timer, timestamp, title, tls, tlsv1, tmp, today, todo,
    toggle, too, tool, top, total, trace, track, traefik, traffic, transaction, transfer, transform, translate,
    transport, tree, trigger, trim, trust, try, ttl, tuple, turn, two, typescript, ubuntu, unable, unauthorized,
    unavailable, undefined, under, unexpected, unhealthy, unicode, unique, unit, unix, unknown, unless, unlimited,
    unlock, unsafe, unset, unsupported, unused, update, upgrade, upload, upper, uri, url, urlencoded, usage, used,
    useful, using, usr, utc, util, utility, uuid, uwsgi, val, valid, validate, validation, validator, value, var,
    varchar, variable, variant, vary, vector, vendor, venv, verbose, verification, verify, via, video, virtual, visible,
    vite, void, volatile, wait, wal, want, watch, weaviate, web, webhook, webpack, website, websocket, week, weekly,
    weight, wget, what, where, whether, which, whole, why, wide, widget, width, window, within, word, work, worker,
    workflow, workspace, wrap, wrapper, write, writable, wrong, www, xhr, xss, year, zero, zip, zstd]
