# What a line or a route says about work that has not ended. A text needs one word of each list; case does not count.
# No sign is a fault by itself: it only says how to read the counts.
- is: arrival
  words: [[received, enqueued, queued, sending, running, performing, start, started]]
- is: skip
  words:
    - [skip, skips, skipped, skipping]
    - [lock, locked, lockfile, running, progress, busy, overlap, overlapping]
- is: wait
  words: [[slow, slowlog, duration, waiting, blocked]]
- is: lockWait
  words:
    - [waiting, blocked]
    - [lock, locks, sharelock, exclusivelock, accesssharelock, accessexclusivelock, rowsharelock, rowexclusivelock,
      sharerowexclusivelock, shareupdateexclusivelock]
- is: lockGranted
  words: [[acquired, granted]]
# The word beside the number of jobs that wait.
- is: backlog
  words: [[depth, backlog, pending, queued, lag]]
- is: backlog
  words: [[queue], [length, len, size]]
# A client repeats the server error that it was given.
- is: upstreamError
  words: [[service], [unavailable]]
- is: upstreamError
  words: [[gateway], [bad, timeout, time]]
- is: upstreamError
  words: [[httperror, httpstatuserror, upstream], [server, answered, returned, responded]]
- is: upstreamError
  words: [[status], [unexpected, request, answered, returned, responded]]
# A client got no answer, in words that no rule knows.
- is: noAnswer
  words: [[timeout, timeouterror, timed, deadline, canceled, cancelled, eof, econnreset, econnrefused]]
- is: noAnswer
  words: [[connection, socket], [closed, reset, refused, lost, hang]]
# A client could not even find the way to its server.
- is: unreachable
  words: [[unreachable, enotfound, getaddrinfo, enetunreach, ehostunreach, unknownhostexception]]
- is: unreachable
  words: [[host, name], [resolve, resolution, translate, such, route, known]]
# The container itself has no network.
- is: noNetwork
  words: [[network], [unreachable]]
# A running server reads its configuration again, and then logs its ready line anew.
- is: configurationReload
  words: [[reloading], [haproxy, configuration, config]]
- is: configurationReload
  words: [[reconfiguring]]
- is: configurationReload
  words: [[config, configuration], [reloaded]]
- is: configurationReload
  words: [[stopped], [previous], [server]]
- is: configurationReload
  words: [[graceful], [restart], [received, doing]]
- is: stop
  words: [[shutdown, shutting, sigterm, sigquit, exiting, stopping]]
- is: stopRequest
  words:
    - [received, caught, got, handling]
    - [sigterm, sigint, sigquit, term, shutdown]
# A development server restarts after each edit.
- is: stopRequest
  words:
    - [restarting, reloading]
    - [change, changes, changed]
# An orderly shutdown; Spring Boot shortens the name of its thread.
- is: shutdown
  words: [[shutdown, shutting, shutdownhook, ionshutdownhook, sigterm]]
- is: shutdown
  words: [[stopping], [gracefully, server, application]]
- is: failedStart
  words:
    - [failed, unable, cannot, could]
    - [start, initialize, initialise]
- is: unhandled
  words: [[unhandled, uncaught, thread, asgi, wsgi]]
# The runtime has ended the code that handled a request, whatever status the request got.
- is: aborted
  words: [[uncaught]]
- is: aborted
  words: [[php], [fatal, parse], [error]]
# One thread or process of the program has ended, while the rest may go on.
- is: deadPart
  words: [[exception], [thread], [in]]
- is: deadPart
  words: [[thread, worker, consumer, listener, scheduler], [dead, died, panicked, crashed]]
- is: retry
  words: [[retry, retrying, retried, again, fallback, falling, instead]]
# What a start script waits for, and then calls ready.
- is: backingServer
  words:
    - [db, database, postgres, postgresql, mysql, mariadb, mongo, mongodb, redis, valkey, memcached, cache, broker, rabbitmq, kafka,
      zookeeper, elasticsearch, opensearch, minio]
# Lines that repeat while a program does no work.
- is: idle
  words:
    - [wait, waiting, awaiting, retry, retrying, retries, trying, attempt, attempting, connecting, reconnect, reconnecting, sleep,
      sleeping, backing, not, unavailable, starting, restarting, booting, stop, stopping, stopped, shutdown, shutting, exit,
      exiting, exited, terminating, terminated, kill, killing, killed, npm, heartbeat, healthcheck, health, healthz,
      deprecated, deprecation]
# The advice below an error: `If it is a provider, add it to the module`.
- is: idle
  words: [[if], [is, are, you]]
# Lines in which a program measures itself.
- is: gauge
  words: [[memory, mem, heap, rss, cpu, gc, uptime, usage, metrics, stats, statistics, alive, keepalive, goroutines, idle]]
# Something was done.
- is: result
  words:
    - [ok, done, success, successful, successfully, succeeded, complete, completed, finished, processed, handled, executed, performed,
      sent, delivered, published, posted, pushed, forwarded, mailed, emailed, notified, dispatched, enqueued, queued, produced, consumed,
      acked, acknowledged, wrote, written, saved, stored, inserted, upserted, updated, created, added, committed, flushed, persisted,
      recorded, cached, indexed, ingested, imported, exported, uploaded, downloaded, copied, moved, archived, dumped, backed, restored,
      synced, synchronized, replicated, refreshed, read, got, fetched, loaded, retrieved, pulled, scraped, collected, counted, took, ran,
      made, built, generated, rendered, printed, converted, resized, encoded, embedded, computed, calculated, parsed, found, put, served,
      answered, connected, reconnected, paid, sold, charged, billed, booked, placed, shipped, confirmed, verified, applied]
# Something was left undone. Beside a result, these words are mostly counters: `12 saved, 0 skipped`.
- is: undone
  words:
    - [dropped, dropping, skipped, skipping, discarded, discarding, ignored, ignoring, rejected, denied, refused, declined, cancelled,
      canceled, aborted, abandoned, expired, deferred, postponed, delayed, requeued, rescheduled, retried, paused, suspended, disabled,
      throttled, blocked, lost, missed, disconnected, timed, failed]
# The last line of a job that has finished, unless it is only about the preparation of a program that continues.
- is: completion
  words: [[done, complete, completed, finished, succeeded, success, successful, successfully]]
- is: preparation
  words:
    - [startup, start, started, boot, booted, init, initialization, initialisation, initialized, initialised, setup, loaded, loading,
      connected, connection, compiled, registered]
# The line is about a background job.
- is: job
  words: [[job, task, cron, cronjob, scheduled, scheduler, periodic]]
- is: jobName
  words: [[nightly, backup, migration, migrate, consumer]]
# The line is about a client's request.
- is: request
  words: [[request, requests]]
# Words that fit the result of any task.
- is: filler
  words: [[the, all, and, for, was, were, are, has, have, been, now, run, info, notice]]
# The ready line of a server, as opposed to that of a worker.
- is: listening
  words: [[listening, listen, port, http, https]]
# A development server loads edited code.
- is: reload
  words:
    - [restarting, reloading]
    - [change, changes, changed]
# A start script waits, and what for.
- is: startWait
  words: [[waiting, wait, awaiting], [for, on, until]]
- is: startWait
  words: [[waiting, sleeping, retrying], [unavailable, not, unreachable, still, isn]]
- is: awaitedServer
  words:
    - [db, database, postgres, postgresql, mysql, mariadb, mongo, mongodb, redis, cache, broker, rabbitmq, kafka, elasticsearch, server,
      service, host, port, tcp, ready, available, unavailable]
- is: awaitedWork
  words:
    - [connections, clients, requests, job, jobs, task, tasks, message, messages, events, change, changes, work, input, next, new, incoming,
      shut, shutdown, stop, exit, lock]
- is: failedAttempt
  words: [[nc, ncat, curl, wget, psql, ping, usage, no, not, retry, retrying, attempt, sleeping, waiting]]
# The other side has closed the connection.
- is: hangUp
  words:
    - [reset, broken]
    - [peer, pipe]
# Routes whose answer waits for an event on purpose.
- is: heldOpen
  words:
    - [poll, polling, longpoll, longpolling, stream, streaming, sse, eventsource, watch, subscribe, ws, websocket, socket,
      sockjs, cable, signalr]
