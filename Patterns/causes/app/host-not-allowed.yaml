title: 'ALLOWED_HOSTS lacks the name that clients use'
explanation: >-
  The application answers 400 to a request whose Host header is not in its list. Django logs no
  reason for it when DEBUG is off.
class: refused-by-policy
evidence:
  - {finding: compose/host-not-allowed, counts: 2, expected: true}
  - {finding: http/requests-refused, expected: true}
  - {finding: http/status-400, expected: true}
requires:
  - [compose/host-not-allowed]
  - [http/requests-refused]
  - [http/status-400]
remedy:
  title: 'Allow the names that clients use'
  steps:
    - do: 'Add the host names that clients use to {found.variable}; do not write *'
    - do: 'Recreate {service}'
      operation: recreate
source: 'a recording of Django behind nginx'
