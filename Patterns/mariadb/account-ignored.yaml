title: 'MariaDB ignores accounts with host names because name lookup is off'
severity: neutral
match:
  - 'entry ''{account}'' ignored in --skip-name-resolve mode'
proves-not: 'That a client cannot log in: these accounts are the defaults from the first start.'
source: 'MariaDB/server sql/sql_acl.cc @10.11, and recordings of 10.11'
examples:
  match:
    - '2026-01-05 10:00:00 0 [Warning] ''user'' entry ''root@742b8d86bc2c'' ignored in --skip-name-resolve mode.'
    - '2026-01-05 10:00:00 0 [Warning] ''proxies_priv'' entry ''@% root@742b8d86bc2c'' ignored in --skip-name-resolve mode.'
  no-match:
    - '2026-01-05 10:00:00 0 [Note] Server socket created on IP: ''0.0.0.0''.'
