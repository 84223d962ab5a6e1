product: selenium
images: [selenium/standalone-chrome, selenium/standalone-firefox, selenium/standalone-edge, selenium/standalone-chromium, selenium/hub, selenium/node-chrome, selenium/node-firefox, seleniarm/standalone-chromium]
ready:
  - 'Started Selenium Standalone'
  - 'Started Selenium Hub'
  - 'Started Selenium node'
refuses:
  - says: 'session deleted because of page crash'
    class: out-of-memory
    object: shm_size
    means: The browser has too little shared memory.
    fix: 'Set shm_size: 2gb for the service.'
    source: seen in public reports
  - says: 'session not created: This version of {driver} only supports'
    class: protocol-mismatch
    object: '{driver}'
    means: Browser and driver are of different versions.
    fix: Use the browser of this image, or the same version for both.
    source: seen in public reports
