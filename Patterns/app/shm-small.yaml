title: 'A program crashed or lacks shared memory'
severity: error
match:
  - 'bus error'
  - 'Bus error'
  - 'insufficient shared memory (shm)'
  - 'Failed to create shared memory'
  - 'session deleted because of page crash'
source: 'the runtimes and client libraries named in the examples'
examples:
  match:
    - 'bus error (core dumped)'
    - 'Bus error (core dumped)'
    - 'ERROR: Unexpected bus error encountered in worker. This might be caused by insufficient shared memory (shm).'
    - 'Failed to create shared memory of size 67108864'
    - 'session deleted because of page crash'
  no-match:
    - 'connection pool ready, 5 connections open'
