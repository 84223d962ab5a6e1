product: bazarr
images: [lscr.io/linuxserver/bazarr, linuxserver/bazarr, ghcr.io/hotio/bazarr]
repository: https://github.com/morpheus65535/bazarr
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'BAZARR is started and waiting for requests on: http'
    role: ready
  - match: "BAZARR The configuration directory doesn't exist and Bazarr cannot create it (permission issue?)."
    class: path-not-permitted
    object: /config
    meaning: The config folder cannot be written by the user of the container.
    fix: 'Make PUID:PGID the owner of the host folder mounted at /config.'
    source: morpheus65535/bazarr bazarr/init.py @920853da
    examples:
      match:
        - |
          bazarr-1  | BAZARR The configuration directory doesn't exist and Bazarr cannot create it (permission issue?).
          bazarr-1 exited with code 1
  - match: "BAZARR cannot bind to default TCP port (6767) because it's already in use"
    class: port-taken
    object: '6767'
    meaning: Port 6767 is already in use in this network namespace.
    fix: Use a different port for each application that shares the network namespace.
    source: morpheus65535/bazarr bazarr/app/server.py @920853da
    examples:
      match:
        - |
          bazarr-1  | BAZARR cannot bind to default TCP port (6767) because it's already in use
          bazarr-1 exited with code 1
  - match: "Value for {setting} doesn't pass validation and there's no default value."
    class: setting-invalid
    object: '{setting}'
    meaning: A value in config.yaml is not accepted.
    fix: 'Correct {setting} in /config/config/config.yaml while the container is stopped.'
    source: morpheus65535/bazarr bazarr/app/config.py @920853da
  - match: 'BAZARR Error trying to get series from Sonarr. Connection Error.'
    class: connection-refused
    object: Sonarr
    meaning: Sonarr does not answer at the configured address.
    usual-fix: true
    fix: Under Settings, Sonarr, use its service name and port 8989, not localhost.
    source: morpheus65535/bazarr bazarr/sonarr/sync/utils.py @920853da
  - match: 'BAZARR Error trying to get rootfolder from Radarr. Connection Error.'
    class: connection-refused
    object: Radarr
    meaning: Radarr does not answer at the configured address.
    usual-fix: true
    fix: Under Settings, Radarr, use its service name and port 7878, not localhost.
    source: morpheus65535/bazarr bazarr/radarr/rootfolder.py @920853da
  - match: "BAZARR connection to Sonarr SignalR feed has failed. We'll try to reconnect."
    class: connection-refused
    object: Sonarr
    meaning: The live connection to Sonarr cannot be made.
    fix: Check that Sonarr runs, and its address, base URL and API key in the settings.
    source: morpheus65535/bazarr bazarr/app/signalr_client.py @920853da
  - match: "BAZARR connection to Radarr SignalR feed has failed. We'll try to reconnect."
    class: connection-refused
    object: Radarr
    meaning: The live connection to Radarr cannot be made.
    fix: Check that Radarr runs, and its address, base URL and API key in the settings.
    source: morpheus65535/bazarr bazarr/app/signalr_client.py @920853da
  - match: 'Python version greater than 3.12.x is unsupported. Current version is {version}'
    class: wrong-platform
    object: Python
    meaning: The image has a newer Python than this version supports.
    fix: Use a published Bazarr image without changing its Python version.
    source: morpheus65535/bazarr bazarr.py @920853da
    examples:
      match:
        - |
          bazarr-1  | Python version greater than 3.12.x is unsupported. Current version is 3.13.1
  - match: 'Error trying to get releases from Github.'
    role: noise
    meaning: Only the update check is affected.
  - match: 'Error trying to get announcements from Github.'
    role: noise
    meaning: Only the check for announcements is affected.
