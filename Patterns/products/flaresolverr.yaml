product: flaresolverr
images: [ghcr.io/flaresolverr/flaresolverr, flaresolverr/flaresolverr, 21hsmw/flaresolverr, alexfozor/flaresolverr]
repository: https://github.com/FlareSolverr/FlareSolverr
rules:
  - match: 'Error solving the challenge. Timeout after {seconds} seconds.'
    class: peer-unreachable
    object: maxTimeout
    meaning: The site's challenge was not solved in time.
    fix: Update the image, raise maxTimeout in the client, and see whether a browser on this connection passes it.
    source: FlareSolverr/FlareSolverr src/flaresolverr_service.py @0f05ed8f
  - match: 'Cloudflare has blocked this request. Probably your IP is banned for this site'
    class: refused-by-policy
    object: Cloudflare
    meaning: The site refuses this address.
    fix: Use another connection or leave out this site.
    source: FlareSolverr/FlareSolverr src/flaresolverr_service.py @0f05ed8f
  - match: 'Error getting browser User-Agent. {cause}'
    class: kernel-setting
    object: Chrome
    meaning: The browser in the image does not start.
    fix: Give the container more memory, and update Docker and libseccomp of an old host.
    source: FlareSolverr/FlareSolverr src/utils.py @0f05ed8f
  - match: 'Chrome / Chromium web browser not installed!'
    class: module-missing
    object: Chromium
    meaning: There is no browser in the image.
    fix: Pull the image again for this architecture.
    source: FlareSolverr/FlareSolverr src/flaresolverr_service.py @0f05ed8f
  - match: 'was removed in FlareSolverr v2.'
    role: noise
    meaning: The client sends an old parameter; it is ignored.
