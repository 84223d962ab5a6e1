title: "The container's user is not in /etc/passwd"
explanation: >-
  Programs that look up the name or home folder of their user fail without that entry. Usually user:
  gives a uid or name that the image does not have.
prior: normal
class: start-command-broken
evidence:
  - finding: container/start-user-unknown
    strength: sometimes
    decisive: true
  - finding: python/user-unknown
    strength: sometimes
    decisive: true
  - finding: go/user-unknown
    strength: sometimes
    decisive: true
  - finding: postgres/user-unknown
    strength: sometimes
    decisive: true
  - finding: shell/user-name-unknown
    strength: sometimes
  - finding: container/user-set
    strength: usually
    leak: uncommon
requires:
  - container/start-user-unknown
  - python/user-unknown
  - go/user-unknown
  - postgres/user-unknown
  - shell/user-name-unknown
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{run:id}'
  why: 'a uid without a name is not in the passwd file'
remedy:
  title: 'Use a user that exists in the image'
  steps:
    - do: "Run it as the image's default user"
      set: {user: null}
    - do: 'Recreate the container'
      operation: recreate
      check: '{exec} id'
      expect: 'a uid followed by a name'
source: 'see the sources of its signatures and checks'
