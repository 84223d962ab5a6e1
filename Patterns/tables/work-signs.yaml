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
