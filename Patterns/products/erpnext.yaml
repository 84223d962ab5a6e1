product: erpnext
images: [frappe/erpnext, frappe/bench]
repository: https://github.com/frappe/frappe_docker
data:
  - {path: /home/frappe/frappe-bench/sites}
rules:
  - match: '[INFO] Listening at: http'
    role: ready
  - match: 'could not find sites/common_site_config.json with required keys'
    class: not-ready-yet
    object: configurator
    meaning: The configurator container has not written the common settings yet.
    fix: Check the configurator log; it needs the host names of the database and Redis.
    source: frappe/frappe_docker pwd.yml @4b9d3566
    examples:
      match:
        - |
          erpnext-1  | could not find sites/common_site_config.json with required keys
          erpnext-1 exited with code 1
  - class: file-missing
    match:
      - 'IncorrectSitePath: 404 Not Found: {site} does not exist'
      - 'IncorrectSitePath: {site} does not exist'
    object: '{site}'
    meaning: No site has this name.
    fix: 'Make it with bench new-site {site}, or set FRAPPE_SITE_NAME_HEADER to the name of the site that exists.'
    source: frappe/frappe frappe/exceptions.py
  - match: 'timeout occurred after waiting {seconds} seconds for {address}'
    class: connection-refused
    object: '{address}'
    meaning: 'The service at {address} did not open its port in time.'
    fix: Look at the log of that service and start this one again after it.
    source: vishnubob/wait-for-it wait-for-it.sh
  - match: 'Site frontend already exists, skipping creation'
    role: noise
    meaning: Normal at each later start.
