product: celery
title: Celery
images: [python]
rules:
  - match: 'celery@{} ready.'
    role: ready
  - match: 'consumer: Cannot connect to {url}: {cause}.'
    class: connection-refused
    any-program: true
    object: broker_url
    meaning: The broker does not answer or refuses the login; the worker tries again.
    fix: Set the broker address with the service name (redis://redis:6379/0 or amqp://user:pass@rabbitmq:5672//).
    source: celery/celery celery/worker/consumer/consumer.py @5dc781f0b
  - match: 'Received unregistered task of type {task}.'
    class: module-missing
    object: '{task}'
    meaning: 'The worker does not know the task: its module is not imported, or the worker runs old code.'
    fix: Add the module to imports or autodiscover, and rebuild and restart the worker with the web container.
    source: celery/celery celery/worker/consumer/consumer.py @5dc781f0b
  - match: 'Pidfile ({file}) already exists.'
    class: data-locked
    object: '{file}'
    meaning: The PID file from a previous run still exists.
    fix: Start beat with --pidfile= (empty), or do not keep the file on a volume.
    source: celery/celery celery/platforms.py @5dc781f0b
  - match: 'Running a worker with superuser privileges when the'
    class: refused-by-policy
    object: C_FORCE_ROOT
    meaning: With pickle messages the worker refuses to run as root.
    fix: 'Set user: in the compose file, or use json messages.'
    source: celery/celery celery/platforms.py @5dc781f0b
  - match: 'No such transport: {name}'
    class: setting-invalid
    object: '{name}'
    meaning: The address has an unknown scheme.
    fix: Correct the scheme of the broker address.
    source: celery/kombu kombu/transport/__init__.py @9ee8595b
  - match: 'Task {task} cannot be acknowledged after a connection loss since late acknowledgement is enabled for it.'
    class: peer-unreachable
    object: broker
    meaning: The connection to the broker broke while a task ran.
    fix: 'Check the broker''s log for the reason of the disconnect. For long tasks on RabbitMQ, increase consumer_timeout.'
    source: celery/celery celery/worker/consumer/consumer.py @5dc781f0b
    examples:
      match:
        - 'ERROR Task shop.export cannot be acknowledged after a connection loss since late acknowledgement is enabled for it.'
  - match: "You're running the worker with superuser privileges: this is"
    role: noise
    meaning: A warning; it runs.
  - match: 'missed heartbeat from'
    role: noise
    meaning: Another worker was slow or stopped.
