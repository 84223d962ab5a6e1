title: "The container's /dev/shm is too small"
explanation: >-
  A container gets 64 MiB of /dev/shm unless shm_size is set, and parallel PostgreSQL queries,
  browsers and data loaders need more. If the log says "No space left on device", it means /dev/shm,
  not a disk.
class: limit-reached
evidence:
  - {finding: postgres/shm-too-small, decisive: true}
  - {finding: app/shm-small, decisive: true}
  - container/shm-limit
  - compose/shm-small
requires:
  - postgres/shm-too-small
  - app/shm-small
risk-when:
  - finding: compose/shm-small
    explanation: '/dev/shm of {compose/shm-small} is smaller than the default; raise shm_size'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
confused-with:
  - cause: docker/volume-full
    title: 'a full disk'
    because: 'the message names a shared memory segment; no volume is full'
    when: [postgres/shm-too-small]
next-check:
  command: '{exec} df -h /dev/shm'
  why: 'this command shows the size of /dev/shm'
remedy:
  title: 'Raise shm_size'
  apply-fixes-of: [compose/shm-small]
  steps:
    - do: 'Give /dev/shm 256 MiB'
      set: {shm_size: 256m}
    - do: 'Recreate the container; the volume is kept'
      operation: recreate
      check: '{exec} df -h /dev/shm'
      expect: '256M. Restart the clients that do not connect again by themselves'
source: 'see the sources of its signatures and checks'
