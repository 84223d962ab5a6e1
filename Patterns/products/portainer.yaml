product: portainer
images: [portainer/portainer-ce, portainer/portainer-ee, portainer/agent, portainer/portainer]
repository: https://github.com/portainer/portainer
data:
  - {path: /data}
rules:
  - role: ready
    match:
      - 'starting HTTP server'
      - 'starting HTTPS server'
  - match: 'The database schema version does not align with the server version. Please consider reverting to the previous server version or'
    class: data-version
    object: portainer.db
    meaning: The data was used by a newer version.
    fix: >-
      Use the newer image tag again. To downgrade instead, stop the container and copy /data. Then restore a backup from
      /data/backups; changes since the backup are lost.
    replaces-data: true
    source: portainer/portainer api/cmd/portainer/main.go @cc751674
    examples:
      match:
        - |
          portainer-1  | The database schema version does not align with the server version. Please consider reverting to the previous server version or addressing the database migration issue.
          portainer-1 exited with code 1
      no-match:
        - 'The database schema version does not align with the server version. Please consider reverting to the previous server version or: No space left on device'
  - match: 'is set for Portainer Business Edition'
    class: data-version
    object: edition
    meaning: The data is from the business edition.
    fix: Use portainer-ee, or follow the documented downgrade procedure.
    source: portainer/portainer api/dataservices/errors/errors.go @cc751674
  - match: 'failed migration'
    class: data-version
    object: portainer.db
    meaning: The upgrade of the data failed.
    fix: >-
      Stop the container and copy /data. Remove the reason that the log names, and start again. Only if the migration
      still fails, restore the backup from /data/backups and upgrade in smaller steps; changes since the backup are
      lost.
    replaces-data: true
    source: portainer/portainer api/cmd/portainer/main.go @cc751674
    examples:
      match:
        - |
          portainer-1  | failed migration
          portainer-1 exited with code 1
      no-match:
        - 'failed migration: Permission denied'
  - match: 'failed opening store{cause}'
    class: data-locked
    object: portainer.db
    meaning: The database cannot be opened. If the error is a timeout, another container has it open.
    fix: Stop the other container that mounts the same /data.
    source: portainer/portainer api/cmd/portainer/main.go @cc751674
  - match: 'database is currently in updating state. Failed prior upgrade. Please restore from backup or delete'
    class: data-damaged
    object: updating
    meaning: An upgrade was interrupted.
    fix: >-
      Stop the container and copy /data. Only if no other Portainer is upgrading this data, restore the backup that the
      upgrade made in /data/backups; changes since the backup are lost.
    replaces-data: true
    source: portainer/portainer api/dataservices/errors/errors.go @cc751674
    examples:
      match:
        - |
          portainer-1  | database is currently in updating state. Failed prior upgrade. Please restore from backup or delete the database and restart Portainer
          portainer-1 exited with code 1
      no-match:
        - 'database is currently in updating state. Failed prior upgrade. Please restore from backup or delete: No space left on device'
  - match: 'The portainer database is encrypted, but no secret was loaded'
    class: wrong-credentials
    object: portainer secret
    meaning: The secret that encrypts the data is missing.
    fix: Add the secret named portainer again.
    source: portainer/portainer api/database/boltdb/db.go @cc751674
  - match: 'Cannot use --admin-password with --admin-password-file'
    class: setting-invalid
    object: '--admin-password'
    meaning: Both options are given.
    fix: Keep one; write $ of the hash as $$ in a compose file.
    source: portainer/portainer api/cli/cli.go @cc751674
  - match: 'Unable to locate Unix socket or named pipe'
    class: file-missing
    object: /var/run/docker.sock
    meaning: The Docker socket is not mounted.
    fix: >-
      Portainer cannot manage this host without the Docker API. Decide whether to mount /var/run/docker.sock: that gives
      the container control of the host, even with :ro.
    source: portainer/portainer api/cli/cli.go @cc751674
    examples:
      match:
        - |
          portainer-1  | Unable to locate Unix socket or named pipe
          portainer-1 exited with code 1
  - match: 'the Portainer instance timed out for security purposes. To re-enable your Portainer instance, you will need to restart Portainer.'
    class: not-ready-yet
    object: administrator
    meaning: The first user was not created within five minutes.
    fix: Restart Portainer and open the web UI immediately.
    source: portainer/portainer api/adminmonitor/admin_monitor.go @cc751674
    examples:
      match:
        - |
          portainer-1  | the Portainer instance timed out for security purposes. To re-enable your Portainer instance, you will need to restart Portainer.
  - match: 'client version {} is too old. Minimum supported API version is'
    class: protocol-mismatch
    object: /var/run/docker.sock
    meaning: This Portainer version is too old for Docker Engine 29 or later.
    fix: Update Portainer to a release made after Engine 29 (end of 2025).
    source: moby/moby daemon/server/middleware/version.go @b985e231
  - match: 'encryption key file not present'
    role: noise
    meaning: Normal without encryption.
  - match: 'proceeding without encryption key'
    role: noise
    meaning: Normal without encryption.
  - match: 'invalid url for trusted origin. Please check the trusted origins flag'
    class: setting-invalid
    meaning: Since 2.41, a trusted origin must be a full URL; a host name alone stops the server.
    fix: >-
      Write each trusted origin, in the variable or in --trusted-origins, with its scheme, as in
      https://portainer.example.com.
    versions: ">=2.41"
    source: portainer/portainer-docs faqs/troubleshooting/logs-errors-and-debugging @1f34f084
    examples:
      match:
        - '2026/01/05 10:00AM FTL failed to build server | error="invalid url for trusted origin. Please check the trusted origins flag. trusted_origin: \"portainer.example.com\""'
  - match: 'Failed to validate Origin or Referer'
    class: refused-by-policy
    meaning: The address in the browser differs from the one that Portainer sees, usually behind a proxy, so changes get 403.
    fix: >-
      Make the proxy pass on the Host header. Or, if the origin in the line is your own, add it to --trusted-origins:
      before 2.41 as a bare host name without scheme and port, and since 2.41 as a URL with its scheme.
    source: portainer/portainer-docs faqs/troubleshooting/logs-errors-and-debugging @1f34f084; portainer/portainer#12748; portainer/portainer#12751
    examples:
      match:
        - '2026/01/05 10:00AM ERR Failed to validate Origin or Referer | error="origin invalid"'
  - match: 'Failed logging user activity'
    class: file-missing
    object: useractivity.db
    meaning: The file useractivity.db in Portainer's volume is missing or cannot be written, which also hinders backups.
    fix: Restart Portainer, which creates the file again. If the error returns, check that it may write to its volume.
    source: portainer/portainer-docs faqs/troubleshooting/logs-errors-and-debugging @0b7a58d3
    examples:
      match:
        - '2026/01/05 10:00AM ERR Failed logging user activity'
  - match: 'The agent was unable to contact any other agent located on a manager node'
    class: peer-unreachable
    meaning: The agents of a Swarm cannot reach one on a manager node.
    fix: >-
      Check that an agent runs on a manager. If `ip a` shows an MTU below 1500 between the nodes, give the overlay network
      the same value in com.docker.network.driver.mtu.
    source: portainer/portainer-docs faqs/troubleshooting/agents-and-environment-management @0b7a58d3
    examples:
      match:
        - '2026/01/05 10:00:00 http error: [err: Error response from daemon: The agent was unable to contact any other agent located on a manager node]'
  - match: 'Only initial admin is allowed to login without oauth{}LDAP Result Code 49'
    class: wrong-credentials
    meaning: The LDAP server rejected a password, often that of Portainer's own service account.
    fix: >-
      If no LDAP user can log in, log in as the local administrator, and enter the account's current password in
      Settings > Authentication. Run the connectivity check before you save.
    source: portainer/portainer-docs faqs/troubleshooting/access-and-authentication/unable-to-login-via-ldap-in-portainer.md @0b7a58d3
    examples:
      match:
        - 'level=info msg="http error: Only initial admin is allowed to login without oauth (err=LDAP Result Code 49 \"Invalid Credentials\") (code=403)"'
