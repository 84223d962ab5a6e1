# How advice is worded for containers of `docker run`. The rows apply in order.
#
# says: phrases of rules and causes. instead: what replaces each of them.
# Without `instead`, the sentence, clause or bracket that has such a word is left out.
- {says: ['user: in the compose file'], instead: --user}
- {says: ['set user: to'], instead: set --user to}
- says: [in the compose file, in your compose file]
  instead: "in the container's settings"
- {says: [In the compose file], instead: "In the container's settings"}
- {says: [to the compose file], instead: "to the container's settings"}
- {says: [from the compose file], instead: "from the container's settings"}
- {says: [of the compose file], instead: "of the container's settings"}
- says: [under environment or env_file, 'in its environment: section or env file']
  instead: with -e or --env-file
- {says: ['under environment:', under environment], instead: with -e}
- says:
    - 'with a health check and condition: service_healthy'
    - 'with depends_on: condition: service_healthy'
    - with depends_on and a health check
    - with depends_on and a healthcheck
  instead: until it is ready
- {says: [with depends_on and service_completed_successfully], instead: until it has finished}
- says: ['depends_on with condition: service_healthy']
  instead: a start script that waits for the server
- {says: [' and condition: service_healthy', ' with depends_on'], instead: ''}
- {says: [add depends_on], instead: start it first}
- says: [compose, Compose, depends_on, env_file, service_healthy]
