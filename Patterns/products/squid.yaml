product: squid
images: [ubuntu/squid, sameersbn/squid]
ready:
  - 'Accepting HTTP Socket connections at'
refuses:
  - says: "FATAL: Cannot open '{file}' for writing"
    class: path-not-permitted
    object: '{file}'
    means: The folder of the log belongs to another user.
    fix: Give /var/log/squid to the user that the container runs as.
    source: seen in public reports
  - says: 'FATAL: Bungled {file} line {line}'
    class: setting-invalid
    object: '{file}:{line}'
    means: That line of the configuration is not accepted.
    fix: Correct {file}, line {line}.
    source: seen in public reports
data:
  - {path: /var/spool/squid}
