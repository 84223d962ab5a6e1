title: 'PostgreSQL refuses a client without TLS or a certificate'
severity: error
match:
  - 'database "{database}", no encryption'
  - 'database "{database}", SSL off'
  - 'connection requires a valid client certificate'
also: [postgres/hba-rejected]
source: 'postgres/postgres src/backend, and recordings of 14 to 16'
examples:
  match:
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", no encryption'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  no pg_hba.conf entry for host "172.18.0.4", user "shop", database "shop", SSL off'
    - '2026-01-05 10:00:00.000 UTC [52] FATAL:  connection requires a valid client certificate'
  no-match:
    - '2026-01-05 10:00:00.000 UTC [1] LOG:  checkpoint starting: time'
