product: squid
images: [ubuntu/squid, sameersbn/squid]
data:
  - {path: /var/spool/squid}
rules:
  - match: 'Accepting HTTP Socket connections at'
    role: ready
  - match: "FATAL: Cannot open '{file}' for writing"
    class: path-not-permitted
    object: '{file}'
    meaning: Squid writes its logs as cache_effective_user, which has no permission to open this file.
    fix: Let the cache_effective_user, which the next lines name, write to the folder of {file}.
    source: squid-cache/squid src/log
  - match: 'FATAL: Bungled {file} line {line}'
    class: setting-invalid
    object: '{file}:{line}'
    meaning: That line of the configuration is not accepted.
    fix: Correct {file}, line {line}.
    source: seen in public reports
