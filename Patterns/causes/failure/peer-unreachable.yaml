title: A peer does not respond
explanation: >-
  A connection or request timed out, or there is no route to the peer. The peer may be overloaded,
  on another network, or behind a firewall.
class: peer-unreachable
last-resort: true
evidence:
  - {finding: failure/peer-unreachable, decisive: true}
  - failure/perhaps/peer-unreachable
remedy:
  title: 'Check why the other side does not answer'
  steps: []
source: the words that programs use for this kind of fault
