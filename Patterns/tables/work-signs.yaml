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
# Lines that repeat while a program does no work.
- is: idle
  words:
    - [wait, waiting, awaiting, retry, retrying, retries, trying, attempt, attempting, connecting, reconnect, reconnecting, sleep,
      sleeping, backing, not, unavailable, starting, restarting, booting, stop, stopping, stopped, shutdown, shutting, exit,
      exiting, exited, terminating, terminated, kill, killing, killed, npm, heartbeat, healthcheck, health, healthz]
# Lines in which a program measures itself.
- is: gauge
  words: [[memory, mem, heap, rss, cpu, gc, uptime, usage, metrics, stats, statistics, alive, keepalive, goroutines, idle]]
# Something was done. Words that end in "ed" need no entry.
- is: result
  words:
    - [ok, done, success, successful, successfully, complete, sent, wrote, written, read, got, took, ran, made, built, found, put, paid,
      sold]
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
