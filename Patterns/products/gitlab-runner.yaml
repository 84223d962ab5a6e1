product: gitlab-runner
images: [gitlab/gitlab-runner]
ready:
  - 'Configuration loaded'
refuses:
  - says: 'Failed to load config stat {file}: no such file or directory'
    class: file-missing
    object: '{file}'
    means: The runner was not registered yet.
    fix: 'Register it once: `docker compose -f {compose-file} run --rm {service} register`'
    source: seen in public reports; gitlabhq/gitlab-runner docs/register/index.md
data:
  - {path: /etc/gitlab-runner}
