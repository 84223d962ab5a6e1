product: odoo
images: [odoo, bitnami/odoo, bitnamilegacy/odoo]
repository: https://github.com/odoo/odoo
data:
  - {path: /var/lib/odoo, uid: odoo, written: true, note: uid 100 in newer tags; files and sessions}
  - {path: /etc/odoo, read: true}
  - {path: /mnt/extra-addons, read: true}
rules:
  - role: ready
    match:
      - 'HTTP service (werkzeug) running on'
      - 'Evented Service (longpolling) running on'
  - match: 'not initialized, you can force it with `-i base`'
    class: database-not-prepared
    object: '-i base'
    meaning: The database exists but has not been initialised for Odoo yet.
    fix: Check the name of the database. If it is meant to be new, run odoo -i base -d NAME --stop-after-init once.
    source: odoo/odoo odoo/modules/loading.py
  - match: "Using the database user '{user}' is a security risk, aborting"
    class: refused-by-policy
    object: '{user}'
    meaning: Odoo refuses to connect as the database superuser.
    fix: 'Use a dedicated database user: set POSTGRES_USER=odoo for the database and USER=odoo for Odoo.'
    source: seen in public reports
    examples:
      match:
        - |
          odoo-1  | Using the database user 'postgres' is a security risk, aborting
          odoo-1 exited with code 1
  - match: 'Database connection failure: {cause}'
    class: connection-refused
    object: HOST
    meaning: Odoo waited for its database, which did not answer or refused the login.
    fix: Set HOST to the name of the database service, and the same USER and PASSWORD on both sides.
    source: odoo/docker 18.0/wait-for-psql.py @f7f67653
  - match: "Permission denied: '/var/lib/odoo/{path}'"
    class: path-not-permitted
    object: /var/lib/odoo/{path}
    meaning: The folder of the files and sessions belongs to another user.
    fix: 'Restore its owner: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R odoo:odoo /var/lib/odoo`'
    source: seen in public reports; odoo/docker 18.0/Dockerfile @f7f67653
