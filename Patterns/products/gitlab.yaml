product: gitlab
images: [gitlab/gitlab-ce, gitlab/gitlab-ee]
repository: https://gitlab.com/gitlab-org/gitlab
data:
  - {path: /etc/gitlab}
  - {path: /var/opt/gitlab, note: 'uid: 998 and others'}
  - {path: /var/log/gitlab}
rules:
  - match: 'gitlab Reconfigured!'
    role: ready
  - match: 'Malformed configuration JSON file found at {file}'
    class: data-damaged
    object: '{file}'
    meaning: The last start was interrupted while it wrote this file inside the container.
    fix: 'Recreate the container; the data stays in its volumes: `docker compose -f {compose-file} up -d --no-deps --force-recreate {service}`'
    source: seen in public reports
  - match: 'It seems you are upgrading from {old} to {new}.'
    class: data-version
    object: '{old}'
    meaning: A required version in the upgrade path was skipped; the next line names it.
    fix: Back up the data first. Start that version, wait for the background migrations, then continue.
    source: gitlabhq/omnibus-gitlab files/gitlab-ctl-commands/upgrade-check.rb @440b1f835
    examples:
      match:
        - |
          gitlab-1  | It seems you are upgrading from 15.11 to 17.3.
          gitlab-1 exited with code 1
  - match: 'Upgrading the existing database failed and was reverted.'
    class: data-version
    object: postgresql
    meaning: The bundled PostgreSQL could not be moved to its new major version.
    fix: Back up the data first. Free space (twice the database) and restart; GITLAB_SKIP_PG_UPGRADE=true starts with the old one for the time being.
    source: gitlabhq/omnibus-gitlab docker/assets/init-container @440b1f835
    examples:
      match:
        - |
          gitlab-1  | Upgrading the existing database failed and was reverted.
          gitlab-1 exited with code 1
  - match: 'GitLab external URL must include a schema and FQDN, e.g. http://gitlab.example.com/'
    class: setting-invalid
    object: external_url
    meaning: The address has no http:// or https://.
    fix: Correct external_url in GITLAB_OMNIBUS_CONFIG or gitlab.rb.
    source: gitlabhq/omnibus-gitlab files/gitlab-cookbooks/gitlab/libraries/gitlab_rails.rb @440b1f835
  - match: 'Unsupported external URL scheme:'
    class: setting-invalid
    object: external_url
    meaning: Only http and https are possible.
    fix: Correct external_url.
    source: gitlabhq/omnibus-gitlab files/gitlab-cookbooks/gitlab/libraries/gitlab_rails.rb @440b1f835
  - match: 'initial_root_password: Length is too short, minimum is 8 characters'
    class: setting-invalid
    object: initial_root_password
    meaning: The initial root password is too short.
    fix: Set an initial_root_password of 8 characters or more.
    source: gitlabhq/omnibus-gitlab files/gitlab-cookbooks/gitlab/libraries/gitlab_rails.rb @440b1f835
  - match: 'The maximum request duration needs to be smaller than the worker timeout ({}s)'
    class: setting-invalid
    object: max_request_duration_seconds
    meaning: Two time limits of gitlab.rb contradict each other.
    fix: Make the request limit smaller than the worker timeout.
    source: gitlabhq/omnibus-gitlab files/gitlab-cookbooks/gitlab/libraries/gitlab_rails.rb @440b1f835
  - match: 'If this container fails to start due to permission problems try to fix it by executing:'
    role: noise
    meaning: Printed at every start; it matters only if a permission error follows, then run update-permissions in the container.
  - match: 'Cleaning stale PIDs & sockets'
    role: noise
    meaning: Normal.
  - match: '/proc/sys/fs/file-max: Read-only file system'
    role: noise
    meaning: Normal in a container.
