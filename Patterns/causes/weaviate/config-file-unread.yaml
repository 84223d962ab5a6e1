title: Weaviate does not read its login settings
explanation: >-
  Weaviate reads only the file that --config-file names, and ignores a path that does not exist.
  It then refuses every key, and lets in anybody without one.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/auth/credentials-not-expected, decisive: true}
  - {finding: compose/weaviate/for-error/config-file, counts: 2}
requires:
  - [weaviate/auth/credentials-not-expected]
  - [compose/weaviate/for-error/config-file]
explains: [weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Let --config-file name the mounted file
  danger: Until then, requests without a key are accepted.
  apply-fixes-of: [compose/weaviate/for-error/config-file]
  steps:
    - do: Let --config-file name the mounted file
      set: {}
      otherwise:
        - do: End the command of Weaviate with --config-file {compose/weaviate/for-error/config-file:path}
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/config-file
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: a live server, 1.32.5; weaviate/weaviate issue 5079
