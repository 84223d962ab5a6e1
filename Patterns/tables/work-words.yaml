# The words by which the general reader finds requests and jobs. Case and the separators _ - . do not count.
# A dotted key that is not listed counts by its last part.
- is: method
  keys: [method, verb, http_method, http_verb, request_method, req_method, cs_method]
- is: path
  keys: [path, uri, url, request_uri, request_url, request_path, req_path, req_url, http_path, http_url, http_target,
    original_url, endpoint, route, cs_uri_stem]
- is: status
  keys: [status, status_code, http_status, http_status_code, http_code, response_code, response_status,
    response_status_code, resp_status, resp_code, res_status, downstream_status, sc_status]
# These hold or announce a status only beside a method and a path.
- is: code
  keys: [code, rc, sc, st, s, res, resp, response, responded, returned, answered, replied, completed, finished, failed,
    with, got, http]
- is: job
  keys: [job, task, job_name, task_name, job_type, task_type, job_class, grpc.method]
- is: outcome
  keys: [outcome, result, job_status, task_status, grpc.code]
- is: id
  keys: [request_id, req_id, rid, correlation_id, x_request_id, job_id, task_id, jid]
- is: client
  keys: [client, client_ip, client_addr, client_host, client.address, remote, remote_ip, remote_addr, remote_address,
    ip, peer.address]

# A bare number under one of these has no known unit. With a unit at its end, the key gives it: duration_ms.
- is: duration
  keys: [duration, dur, elapsed, elapsed_time, latency, took, time, time_taken, runtime, response_time, request_time,
    request_duration, process_time, processing_time, total_time, rt, latency_human]
- {is: unit, seconds: 1e-9, values: [ns, nanos, nanoseconds]}
- {is: unit, seconds: 1e-6, values: [us, µs, μs, usec, micros, microseconds]}
- {is: unit, seconds: 1e-3, values: [ms, msec, msecs, millis, milliseconds]}
- {is: unit, seconds: 1, values: [s, sec, secs, second, seconds]}
- {is: unit, seconds: 60, values: [m, min, minutes]}
- {is: unit, seconds: 3600, values: [h, hours]}
# These have a unit by convention.
- {is: duration, seconds: 1e-9, keys: [event.duration]}
- {is: duration, seconds: 1e-3, keys: [ms, millis]}
- {is: duration, seconds: 1, keys: [request_time, seconds, secs]}

- is: verb
  values: [GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS, CONNECT, PROPFIND, PROPPATCH, MKCOL, COPY, MOVE, LOCK, UNLOCK,
    REPORT, SEARCH, MKCALENDAR, PURGE]
# The outcomes of jobs, and the status codes of gRPC.
- is: done
  values: [ok, done, success, successful, succeeded, complete, completed, finished]
- is: failed
  values: [fail, failed, failure, error, errored, timeout, unavailable, internal, data_loss, deadline_exceeded, unimplemented,
    resource_exhausted]
- is: refused
  values: [rejected, invalid_argument, not_found, already_exists, permission_denied, unauthenticated, failed_precondition,
    out_of_range, aborted]
- is: abandoned
  values: [canceled, cancelled]
# The last part of the path of a health check or a scrape.
- is: probe
  values: [health, healthz, healthy, healthcheck, ready, readyz, readiness, live, livez, liveness, alive, ping, up, metrics]
