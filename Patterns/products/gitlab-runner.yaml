product: gitlab-runner
images: [gitlab/gitlab-runner]
repository: https://gitlab.com/gitlab-org/gitlab-runner
data:
  - {path: /etc/gitlab-runner}
rules:
  - match: 'Configuration loaded'
    role: ready
  - match: 'Failed to load config stat {file}: no such file or directory'
    class: file-missing
    object: '{file}'
    meaning: The runner was not registered yet.
    fix: 'Register it once: `docker compose -f {compose-file} run --rm {service} register`'
    source: seen in public reports; gitlabhq/gitlab-runner docs/register/index.md
