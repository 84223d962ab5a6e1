product: openldap
images: [osixia/openldap, bitnami/openldap, bitnamilegacy/openldap]
data:
  - {path: /var/lib/ldap, note: osixia}
  - {path: /etc/ldap/slapd.d, note: osixia}
  - {path: /bitnami/openldap, of: bitnami}
rules:
  - match: 'slapd starting'
    role: ready
  - match: 'the config directory (/etc/ldap/slapd.d) is empty but not the database directory'
    class: data-damaged
    object: /etc/ldap/slapd.d
    meaning: Only one of the two folders is kept in a volume.
    fix: Mount both /var/lib/ldap and /etc/ldap/slapd.d of the same installation. Do not empty the folder that still has files.
    source: osixia/docker-openldap image/service/slapd/startup.sh @635034a7
  - match: 'the database directory (/var/lib/ldap) is empty but not the config directory'
    class: data-damaged
    object: /var/lib/ldap
    meaning: Only one of the two folders is kept in a volume.
    fix: Mount both /var/lib/ldap and /etc/ldap/slapd.d of the same installation. Do not empty the folder that still has files.
    source: osixia/docker-openldap image/service/slapd/startup.sh @635034a7
  - match: 'does not match LDAP_DOMAIN'
    class: setting-invalid
    object: LDAP_DOMAIN
    meaning: LDAP_BASE_DN and LDAP_DOMAIN name different domains.
    fix: For LDAP_DOMAIN=example.org write LDAP_BASE_DN=dc=example,dc=org, or leave it out.
    source: osixia/docker-openldap image/service/slapd/startup.sh @635034a7
  - match: 'LDAP_TLS=false but the container was previously started with LDAP_TLS=true'
    class: setting-invalid
    object: LDAP_TLS
    meaning: TLS cannot be turned off for a data folder that was initialised with TLS.
    fix: Set LDAP_TLS=true again.
    source: osixia/docker-openldap image/service/slapd/startup.sh @635034a7
