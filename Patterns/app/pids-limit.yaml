title: 'A resource such as a process or thread is not available'
severity: neutral
match:
  - 'Resource temporarily unavailable'
unless:
  - '"action":"'
  - ' action='
  - 'build_wv_version'
  - 'weaviate'
  - 'MASTER'
  - 'fork: '
  - 'can''t fork'
  - 'Errno 11'
  - 'runtime'
  - 'lock'
  - 'fork new process'
  - 'mongod.lock'
  - 'DB directory'
source: 'the runtimes and client libraries named in the examples'
examples:
  match:
    - 'OpenBLAS blas_thread_init: pthread_create failed for thread 3 of 8: Resource temporarily unavailable'
  no-match:
    - 'connection pool ready, 5 connections open'
