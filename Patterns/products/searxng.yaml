product: searxng
images: [searxng/searxng, ghcr.io/searxng/searxng]
repository: https://github.com/searxng/searxng
data:
  - {path: /etc/searxng, read: true}
rules:
  - role: ready
    match:
      - 'spawned uWSGI worker 1'
  - match: 'server.secret_key is not changed'
    class: setting-missing
    object: SEARXNG_SECRET
    meaning: The server's secret key still has its default value.
    fix: 'Set SEARXNG_SECRET to a random string: `openssl rand -hex 32`'
    source: searxng/searxng searx/webapp.py @9fea4120
  - match: 'ValueError: Invalid settings.yml'
    class: setting-invalid
    object: /etc/searxng/settings.yml
    meaning: The settings file has an unknown or wrong entry; the lines before name it.
    fix: 'Correct settings.yml; start from use_default_settings: true.'
    source: searxng/searxng searx/settings_defaults.py @9fea4120
