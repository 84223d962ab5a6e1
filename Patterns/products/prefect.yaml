product: prefect
images: [prefecthq/prefect, prefecthq/prefect-client]
repository: https://github.com/PrefectHQ/prefect
data:
  - {path: /root/.prefect}
rules:
  - role: ready
    match:
      - 'Check out the dashboard at'
  - match: 'Failed to reach API at {url}'
    class: connection-refused
    object: '{url}'
    meaning: The worker cannot reach the server.
    fix: Set PREFECT_API_URL=http://prefect-server:4200/api with the name of the server.
    source: PrefectHQ/prefect @ce79dd3d
