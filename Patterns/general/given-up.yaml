# A supervisor or runtime reports that the program died.
rules:
  - role: given-up
    match:
      - 'terminate called after throwing'
      - 'Crash dump is being written to'
      - 'Worker failed to boot'
      - 'Application run failed' # Spring Boot
      - 'Container did not start within expected time limit' # Azure App Service
      - 'app crashed' # nodemon
      - 'entered FATAL state' # supervisord
      - 'too many unstable restarts' # pm2
      - 'unable to start service' # s6
