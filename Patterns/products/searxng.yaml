product: searxng
images: [searxng/searxng, ghcr.io/searxng/searxng]
ready:
  - 'Listening at: http'
  - 'spawned uWSGI worker 1'
refuses:
  - says: 'server.secret_key is not changed'
    class: setting-missing
    object: SEARXNG_SECRET
    means: The secret of the server still has its default.
    fix: 'Set SEARXNG_SECRET to a random text: `openssl rand -hex 32`'
    source: searxng/searxng searx/webapp.py @9fea4120
  - says: 'ValueError: Invalid settings.yml'
    class: setting-invalid
    object: /etc/searxng/settings.yml
    means: The settings file has an unknown or wrong entry; the lines before name it.
    fix: 'Correct settings.yml; start from use_default_settings: true.'
    source: searxng/searxng searx/settings_defaults.py @9fea4120
data:
  - {path: /etc/searxng}
