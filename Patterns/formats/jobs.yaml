# The lines with which workers end a job; one without an outcome begins it.
formats:
  # Celery (celery/app/trace.py, celery/worker/request.py), RQ (rq/worker/base.py) and Active Job (log_subscriber.rb).
  # A Celery retry is a failed attempt only if it names an exception; without one, the task is polling.
  # RQ's `[Job ID]: exception` is left out: version 1 names no job that succeeds, so the failure would never end.
  - match:
      - 'Task {job:word}[{id}] succeeded in {duration:duration}'
      - 'Task {job:word}[{id}] succeeded in {duration:float}s'
      - 'Successfully completed {job:host}({} job in {duration:word}s on worker'
      - 'Successfully completed {job:host}({} job in {} on worker'
      - 'Performed {job:word} (Job ID: {id}) from {} in {duration:duration}'
    outcome: done
    examples:
      - line: '[2026-01-01 10:00:00,000: INFO/ForkPoolWorker-1] Task mail.send[7f] succeeded in 0.5s: None'
        gives: {job: mail.send, outcome: done, duration: 0.5}
      - line: 'Task mail:send[7f] succeeded in 9.1e-05s: None'
        gives: {job: 'mail:send', outcome: done}
      - line: '10:00:00 Successfully completed mail.send(7) job in 0:01:01.500000s on worker 7f'
        gives: {job: mail.send, duration: 61.5}
      - line: '[ActiveJob] Performed MailJob (Job ID: 7f) from Async(default) in 20.0ms'
        gives: {job: MailJob, duration: 0.02}
  - match:
      - 'Task {job:word}[{id}] raised unexpected: '
      - 'Task {job:word}[{id}] INTERNAL ERROR: '
      - 'Task {job:word}[{id}] retry: Retry {}: '
      - 'Hard time limit ({duration:duration}) exceeded for {job:word}[{id}]'
      - ': job {id:word}: exception raised while executing ({job})'
      - 'Error performing {job:word} (Job ID: {id}) from {} in {duration:duration}'
    outcome: failed
    examples:
      - line: "[2026-01-01 10:00:00,000: ERROR/ForkPoolWorker-1] Task mail.send[7f] raised unexpected: KeyError('to')"
        gives: {job: mail.send, outcome: failed}
      - line: "Task mail.send[7f] retry: Retry in 180s: KeyError('to')"
        gives: {job: mail.send, outcome: failed, duration: none}
      - line: 'Task mail.send[7f] retry: Retry in 180s'
        gives: {outcome: none}
      - line: 'Hard time limit (30s) exceeded for mail.send[7f]'
        gives: {job: mail.send, outcome: failed, duration: 30}
      - line: '10:00:00 [Job 7f]: exception raised while executing (mail.send)'
        gives: {outcome: none}
      - line: '10:00:00 Worker 1a: job 7f: exception raised while executing (mail.send)'
        gives: {job: mail.send, id: 7f}
      - line: '[ActiveJob] Error performing MailJob (Job ID: 7f) from Async(default) in 2.0ms: KeyError (to):'
        gives: {job: MailJob, outcome: failed}
  - match: ['Task {job:word}[{id}] raised expected: ', 'Task {job:word}[{id}] reject requeue=']
    outcome: refused
    examples:
      - line: "Task mail.send[7f] raised expected: KeyError('to')"
        gives: {job: mail.send, outcome: refused}

  # A status in a Celery task's result, or a duration in its exception, is not the task's. An empty placeholder clears its part.
  - match:
      - '] succeeded in {:word}:{status} '
      - '] raised unexpected:{status} {:word}'
      - '] raised expected:{status} {:word}'
      - '] retry: Retry{status} {:word}'
    examples:
      - line: "Task mail.send[7f] succeeded in 0.5s: {'status_code': 500}"
        gives: {job: mail.send, outcome: done, duration: 0.5}
      - line: 'Task mail.send[7f] raised unexpected: ApiError(status_code=503)'
        gives: {job: mail.send, outcome: failed}
  - match: ['] raised unexpected:{duration} ', '] raised expected:{duration} ', '] retry: Retry{duration} ']
    examples:
      - line: "Task mail.send[7f] raised unexpected: Busy('again in 2h')"
        gives: {job: mail.send, duration: none}

  # APScheduler 3 (apscheduler/executors/base.py)
  - match: 'Running job "{job} (trigger: '
    examples:
      - line: 'INFO Running job "sync (trigger: interval[0:01:00], next run at: 2026-01-01 10:01:00 UTC)" (scheduled at 2026-01-01 10:00:00+00:00)'
        gives: {outcome: none}
  - match: 'Job "{job} (trigger: {} executed successfully'
    outcome: done
    examples:
      - line: 'INFO Job "sync (trigger: interval[0:01:00], next run at: 2026-01-01 10:01:00 UTC)" executed successfully'
        gives: {job: sync, outcome: done}
  - match: 'Job "{job} (trigger: {} raised an exception'
    outcome: failed
    examples:
      - line: 'ERROR Job "sync (trigger: interval[0:01:00], next run at: 2026-01-01 10:01:00 UTC)" raised an exception'
        gives: {job: sync, outcome: failed}

  # Sidekiq (lib/sidekiq/job_logger.rb, logger.rb): versions 6 and 7, 8, 5, and JSON
  - match:
      - 'class={job:word} {}elapsed={duration:float} INFO: {outcome:word}$'
      - 'class={job:word} {}elapsed={duration:float}: {outcome:word}$'
      - ' {job:word} JID-{id:word} {}INFO: {outcome:word}: {duration:float} sec$'
    unit: s
    examples:
      - line: '2026-01-01T10:00:00.000Z pid=1 tid=a class=MailJob jid=7f elapsed=0.25 INFO: fail'
        gives: {job: MailJob, outcome: failed, duration: 0.25}
      - line: '2026-01-01T10:00:00.000Z 1 TID-a MailJob JID-7f INFO: done: 0.25 sec'
        gives: {job: MailJob, outcome: done, duration: 0.25}
  - match: '"msg":"{outcome:word}","ctx":{{"'
    fields: {job: ctx.class, id: ctx.jid, duration: ctx.elapsed}
    unit: s
    examples:
      - line: '{"lvl":"INFO","msg":"fail","ctx":{"jid":"7f","class":"MailJob","elapsed":0.25}}'
        gives: {job: MailJob, outcome: failed, duration: 0.25}
      - line: '{"lvl":"INFO","msg":"start","ctx":{"jid":"7f","class":"MailJob"}}'
        gives: {outcome: none}

  # Laravel's queues (Queue/Console/WorkCommand.php); its migrations write such lines too, but without a time
  - match: ':{:int} {job:word} ....{} {duration:duration} {outcome:word}$'
    examples:
      - line: '  2026-01-01 10:00:00 App\Jobs\Mail ............ 12ms FAIL'
        gives: {job: App\Jobs\Mail, outcome: failed, duration: 0.012}
      - line: '  2026-01-01 10:00:00 App\Jobs\Mail ............ 2m 5s DONE'
        gives: {duration: 125}
      - line: '  2026_01_01_create_carts ............ 12ms DONE'
        gives: {outcome: none}

  # Laravel's scheduler (Console/Scheduling/ScheduleRunCommand.php), and its queues: a long name leaves no room for dots,
  # --verbose adds the id and the memory, and version 8 has brackets. A bare FAIL as literal would slow every line that says "failed".
  - match:
      - '^  {:int}-{:word} {:word} Running [{job}] {} DONE$'
      - '^  {:int}-{:word} {:word} {job:word} {} {:word}s DONE$'
      - '^  {:int}-{:word} {:word} {job:word} {} {duration:duration} {:float}MB DONE$'
      - '][{id}] Processed:  {job:word}$'
    outcome: done
    examples:
      - line: '  2026-01-01 10:00:00 App\Notifications\Orders\ShipmentLeftTheStore .. 12.00ms DONE'
        gives: {job: App\Notifications\Orders\ShipmentLeftTheStore, outcome: done, duration: 0.012}
      - line: '  2026-01-01 10:00:00 App\Jobs\Mail ...... 1,250.00ms DONE'
        gives: {job: App\Jobs\Mail, outcome: done}
      - line: '[2026-01-01 10:00:00][7] Processed:  App\Jobs\Mail'
        gives: {job: App\Jobs\Mail, outcome: done}
      - line: '2026-01-01 10:00:00 Warming the cache 12ms DONE'
        gives: {outcome: none}
  - match:
      - '^  {:int}-{:word} {:word} Running [{job}] {} FAIL$'
      - '^  {:int}-{:word} {:word} {job:word} {} {:word}s FAIL$'
      - '^  {:int}-{:word} {:word} {job:word} {} {duration:duration} {:float}MB FAIL$'
      - '][{id}] Failed:     {job:word}$'
      - '"status":"released_after_exception"'
    outcome: failed
    examples:
      - line: '  2026-01-01 10:00:00 App\Jobs\Mail 7 redis default ...... 12.00ms 24MB FAIL'
        gives: {job: App\Jobs\Mail, outcome: failed, duration: 0.012}
      - line: '  2026-01-01 10:00:00 Running [prune-carts] ...... 250.00ms FAIL'
        gives: {job: prune-carts, outcome: failed, duration: 0.25}
      - line: '[2026-01-01 10:00:00][7] Failed: timeout'
        gives: {outcome: none}
  # Laravel's queue:work --json
  - match: '"attempts":{:int},{}"timestamp":"{:word}","duration":'
    unit: s
    examples:
      - line: '{"job":"Mail","status":"released_after_exception","attempts":1,"timestamp":"2026-01-01T10:00:00.000000+00:00","duration":0.25}'
        gives: {job: Mail, outcome: failed, duration: 0.25}

  # The calls that a gRPC client sends (go-grpc-middleware, interceptors/logging)
  - match: ['grpc.component=client', '"grpc.component":"client"', '"grpc.component": "client"']
    category: outgoing
    examples:
      - line: 'level=WARN msg="finished call" grpc.component=client grpc.method=Get grpc.code=Unavailable'
        gives: {category: outgoing, outcome: failed}

  # gRPC gives this code to any plain error of a handler. Elsewhere the word is no outcome.
  - match: ['grpc.code=Unknown', '"grpc.code":"Unknown"', '"grpc.code": "Unknown"']
    outcome: failed
    examples:
      - line: 'level=ERROR msg="finished call" grpc.method=Get grpc.code=Unknown'
        gives: {job: Get, outcome: failed}
      - line: 'job=mail status=unknown'
        gives: {outcome: none}

  # Structured logs that name the job in a field, and its outcome in the message
  - match: ['job {outcome:word}$', 'Job {outcome:word}$', 'task {outcome:word}$', 'Task {outcome:word}$']
    examples:
      - line: 'level=INFO msg="job finished" job=send_mail duration=20ms'
        gives: {job: send_mail, outcome: done, duration: 0.02}
      - line: '{"level":"error","msg":"Job failed","job":"send_mail"}'
        gives: {job: send_mail, outcome: failed}
      - line: '{"level":"info","msg":"task completed","task":"resize"}'
        gives: {job: resize, outcome: done}
      - line: 'level=INFO msg="Task started" task=resize'
        gives: {outcome: none}
  # An attempt that will be repeated has failed too.
  - match: ['job failed, ', 'Job failed, ', 'task failed, ', 'Task failed, ']
    outcome: failed
    examples:
      - line: 'level=ERROR msg="job failed, will retry" job=send_mail attempt=1'
        gives: {job: send_mail, outcome: failed}
      - line: 'level=INFO msg="no job failed, all is well"'
        gives: {outcome: none}
