product: homepage
images: [ghcr.io/gethomepage/homepage]
repository: https://github.com/gethomepage/homepage
data:
  - {path: /app/config, uid: 0, note: 'PUID, root by default'}
rules:
  - role: ready
    match:
      - 'Listening on port 3000'
  - match: 'Host validation failed for: {host}. Hint'
    class: refused-by-policy
    object: HOMEPAGE_ALLOWED_HOSTS
    meaning: The page was opened with a host name that is not allowed.
    fix: Add {host} to HOMEPAGE_ALLOWED_HOSTS if that is your own name for the page.
    source: gethomepage/homepage src/middleware.js @b2a52ff2
  - match: 'Failed to load {file}.yaml, please check for errors'
    class: setting-invalid
    object: '{file}.yaml'
    meaning: The file is not valid YAML.
    fix: Correct the indentation in {file}.yaml.
    source: gethomepage/homepage src/utils/config/api-response.js @b2a52ff2
  - match: 'Failed to discover services, please check {file} for errors'
    class: setting-invalid
    object: '{file}'
    meaning: The containers cannot be listed.
    fix: Correct {file}, and check that the Docker socket or proxy that it names can be reached.
    source: gethomepage/homepage src/utils/config/api-response.js @b2a52ff2
