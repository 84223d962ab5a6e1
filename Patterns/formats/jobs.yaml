# The lines with which workers end a job.
formats:
  # Celery, RQ and Active Job
  - match:
      - 'Task {job:host}[{id}] succeeded in {duration:duration}'
      - 'Successfully completed {job:host}({} job in {duration:word}s on worker'
      - 'Successfully completed {job:host}({} job in {} on worker'
      - 'Performed {job:word} (Job ID: {id}) from {} in {duration:duration}'
    outcome: done
    examples:
      - line: '[2026-01-01 10:00:00,000: INFO/ForkPoolWorker-1] Task mail.send[7f] succeeded in 0.5s: None'
        gives: {job: mail.send, outcome: done, duration: 0.5}
      - line: '10:00:00 Successfully completed mail.send(7) job in 0:01:01.500000s on worker 7f'
        gives: {job: mail.send, duration: 61.5}
      - line: '[ActiveJob] Performed MailJob (Job ID: 7f) from Async(default) in 20.0ms'
        gives: {job: MailJob, duration: 0.02}
  - match:
      - 'Task {job:host}[{id}] raised unexpected: '
      - ': job {id:word}: exception raised while executing ({job})'
      - 'Error performing {job:word} (Job ID: {id}) from {} in {duration:duration}'
    outcome: failed
    examples:
      - line: "[2026-01-01 10:00:00,000: ERROR/ForkPoolWorker-1] Task mail.send[7f] raised unexpected: KeyError('to')"
        gives: {job: mail.send, outcome: failed}
      - line: '10:00:00 Worker 1a: job 7f: exception raised while executing (mail.send)'
        gives: {job: mail.send, id: 7f}
      - line: '[ActiveJob] Error performing MailJob (Job ID: 7f) from Async(default) in 2.0ms: KeyError (to):'
        gives: {job: MailJob, outcome: failed}

  # APScheduler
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

  # Sidekiq
  - match:
      - 'class={job:word} {}elapsed={duration:float} INFO: {outcome:word}$'
      - 'class={job:word} {}elapsed={duration:float}: {outcome:word}$'
    unit: s
    examples:
      - line: '2026-01-01T10:00:00.000Z pid=1 tid=a class=MailJob jid=7f elapsed=0.25 INFO: fail'
        gives: {job: MailJob, outcome: failed, duration: 0.25}

  # Laravel's queues; its migrations write such lines too, but without a time
  - match: ':{:int} {job:word} ....{} {duration:duration} {outcome:word}$'
    examples:
      - line: '  2026-01-01 10:00:00 App\Jobs\Mail ............ 12ms FAIL'
        gives: {job: App\Jobs\Mail, outcome: failed, duration: 0.012}
      - line: '  2026-01-01 10:00:00 App\Jobs\Mail ............ 2m 5s DONE'
        gives: {duration: 125}
      - line: '  2026_01_01_create_carts ............ 12ms DONE'
        gives: {outcome: none}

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
