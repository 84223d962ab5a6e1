product: squid
images: [ubuntu/squid, sameersbn/squid]
ready:
  - 'Accepting HTTP Socket connections at'
refuses:
  - says: "FATAL: Cannot open '{file}' for writing"
    class: path-not-permitted
    object: '{file}'
    means: Squid writes its logs as cache_effective_user, who may not open this file.
    fix: Let the cache_effective_user, which the next lines name, write to the folder of {file}.
    source: squid-cache/squid src/log
  - says: 'FATAL: Bungled {file} line {line}'
    class: setting-invalid
    object: '{file}:{line}'
    means: That line of the configuration is not accepted.
    fix: Correct {file}, line {line}.
    source: seen in public reports
data:
  - {path: /var/spool/squid}
