# A setting that may be a listen address explains only an error of a client.
- run: logtriage ./unhealthy --width 200
  first-line:
    has: login is unhealthy
  output:
    lacks: KC_HOSTNAME
- run: logtriage ./refused --width 200
  first-line:
    has: KC_HOSTNAME is localhost
