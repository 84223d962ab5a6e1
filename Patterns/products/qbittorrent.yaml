product: qbittorrent
images: [lscr.io/linuxserver/qbittorrent, linuxserver/qbittorrent, qbittorrentofficial/qbittorrent-nox]
repository: https://github.com/qbittorrent/qBittorrent
data:
  - {path: /config, note: 'uid: PUID'}
  - {path: /downloads, note: 'uid: PUID'}
rules:
  - role: ready
    match:
      - 'To control qBittorrent, access the WebUI at:'
      - 'WebUI: Now listening on IP: {}, port:'
  - match: 'Unable to bind to IP: {address}, port: {port}. Reason: {cause}'
    class: port-taken
    object: '{port}'
    meaning: The web UI cannot bind its port or address.
    fix: Set WEBUI_PORT to a free port and publish the same number; in a shared VPN container no other program may use it.
    source: qbittorrent/qBittorrent src/webui/webui.cpp @0402289ea
  - match: 'WebUI: HTTPS setup failed, fallback to HTTP'
    class: tls
    meaning: The certificate or key cannot be used, so the web UI uses plain HTTP.
    fix: Mount a valid certificate and key that the container's user can read.
    source: qbittorrent/qBittorrent src/webui/webui.cpp @0402289ea
    examples:
      match:
        - |
          qbittorrent-1  | WebUI: HTTPS setup failed, fallback to HTTP
  - match: "WebUI: Invalid Host header, port mismatch. Request source IP: '{}'. Server port: '{port}'. Received Host header: '{host}'"
    class: refused-by-policy
    object: '{host}'
    meaning: The published port differs from the container port, and the web UI refuses the request.
    fix: Publish the same number on both sides and set WEBUI_PORT to it.
    source: qbittorrent/qBittorrent src/webui/webapplication.cpp @0402289ea
  - match: "WebUI: Invalid Host header. Request source IP: '{}'. Received Host header: '{host}'"
    class: refused-by-policy
    object: '{host}'
    meaning: The name is not among the allowed server domains.
    fix: If {host} is a name of your server, add it to the server domains of the web settings.
    source: qbittorrent/qBittorrent src/webui/webapplication.cpp @0402289ea
  - match: "WebUI: Referer header & Target origin mismatch! Source IP: '{}'. Referer header: '{referer}'. Target origin: '{target}'"
    class: refused-by-policy
    object: '{target}'
    meaning: The proxy forwards a different host name from the one the browser uses.
    fix: Let the proxy pass the Host header and X-Forwarded-Host.
    source: qbittorrent/qBittorrent src/webui/webapplication.cpp @0402289ea
  - match: 'Your IP address has been banned after too many failed authentication attempts.'
    class: refused-by-policy
    meaning: Too many failed logins, often by an *arr application with an old password.
    fix: Correct the password there and restart the container.
    source: qbittorrent/qBittorrent src/webui/webapplication.cpp @0402289ea
  - match: 'An access error occurred while trying to write the configuration file.'
    class: path-not-permitted
    object: /config/qBittorrent
    meaning: The settings cannot be saved.
    fix: Change the owner of the config folder to PUID:PGID.
    source: qbittorrent/qBittorrent src/base/settingsstorage.cpp @0402289ea
    examples:
      match:
        - |
          qbittorrent-1  | An access error occurred while trying to write the configuration file.
  - match: 'The WebUI is disabled! To enable the WebUI, edit the config file manually.'
    class: setting-invalid
    object: qBittorrent.conf
    meaning: The web UI is switched off in the settings.
    fix: Enable it in qBittorrent.conf while the container is stopped.
    source: qbittorrent/qBittorrent src/app/application.cpp @0402289ea
  - match: 'The WebUI administrator password was not set. A temporary password is provided for this session:'
    role: noise
    meaning: 'Not an error: log in with the temporary password and set your own password, or it changes at each start.'
