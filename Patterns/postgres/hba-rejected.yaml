title: 'pg_hba.conf does not allow a client'
severity: error
match:
  - 'no pg_hba.conf entry for host "{from:word}", user "{user}", database "{database}"'
  - 'pg_hba.conf rejects connection for host "{from:word}", user "{user}"'
also: [postgres/tls-demanded]
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", no encryption'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  pg_hba.conf rejects connection for host "172.18.0.4", user "shop", database "shop", SSL off'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
