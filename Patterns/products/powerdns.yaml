product: powerdns
images: [powerdns/pdns-auth-master, powerdns/pdns-auth-49, powerdns/pdns-auth-50, powerdns/pdns-auth-48, powerdns/pdns-auth-47, pschiffe/pdns-mysql, pschiffe/pdns-pgsql, psitrax/powerdns]
repository: https://github.com/PowerDNS/pdns
rules:
  - match: 'Done launching threads, ready to distribute questions'
    role: ready
  - match: "Unable to bind UDP socket to '{address}': {cause}"
    class: port-taken
    object: '53'
    meaning: 'Port 53 is in use, usually by systemd-resolved with network_mode: host, or may not be opened by this user.'
    fix: Publish another port, or turn off the stub listener of systemd-resolved on the host.
    source: PowerDNS/pdns pdns/nameserver.cc @20096dc7
  - match: 'Unable to launch {backend} connection: {cause}'
    class: connection-refused
    object: gmysql-host
    meaning: The database cannot be opened.
    fix: Check host, name, user and password of the backend, and that its tables have been created.
    source: PowerDNS/pdns modules @20096dc7
    examples:
      match:
        - |
          powerdns-1  | Unable to launch gmysql connection: Unable to connect to database
          powerdns-1 exited with code 1
  - match: "Trying to set unknown setting '{setting}'"
    class: setting-invalid
    object: '{setting}'
    meaning: 'This version does not know {setting}.'
    fix: 'Remove {setting} from pdns.conf or the command.'
    source: PowerDNS/pdns pdns/arguments.cc @20096dc7
  - match: 'No database backends configured for launch, unable to function'
    class: setting-missing
    object: launch
    meaning: No backend is chosen.
    fix: Add launch=gsqlite3, gmysql, gpgsql or bind.
    source: PowerDNS/pdns pdns/dnsbackend.cc @20096dc7
  - match: "Unable to launch backend '{backend}'"
    class: module-missing
    object: '{backend}'
    meaning: The backend is not in this image, or its settings are wrong.
    fix: 'Use an image that has {backend}, or correct the line above.'
    source: PowerDNS/pdns pdns/dnsbackend.cc @20096dc7
