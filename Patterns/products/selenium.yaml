product: selenium
images: [selenium/standalone-chrome, selenium/standalone-firefox, selenium/standalone-edge, selenium/standalone-chromium, selenium/hub, selenium/node-chrome, selenium/node-firefox, seleniarm/standalone-chromium]
repository: https://github.com/SeleniumHQ/docker-selenium
rules:
  - role: ready
    match:
      - 'Started Selenium Standalone'
      - 'Started Selenium Hub'
      - 'Started Selenium node'
  - match: 'session deleted because of page crash'
    class: out-of-memory
    object: shm_size
    meaning: The browser has too little shared memory.
    fix: 'Set shm_size: 2gb for the service.'
    source: seen in public reports
  - match: 'session not created: This version of {driver} only supports'
    class: protocol-mismatch
    object: '{driver}'
    meaning: Browser and driver are of different versions.
    fix: Use the browser of this image, or the same version for both.
    source: seen in public reports
