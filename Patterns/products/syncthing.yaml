product: syncthing
images: [syncthing/syncthing, lscr.io/linuxserver/syncthing, linuxserver/syncthing]
repository: https://github.com/syncthing/syncthing
data:
  - {path: /var/syncthing, uid: 1000, note: PUID}
  - {path: /config, uid: 911, of: linuxserver}
rules:
  - role: ready
    match:
      - 'GUI and API listening on'
      - 'GUI and API listening (address='
      - 'Ready to synchronize'
  - match: 'Failed to acquire lock: is another Syncthing instance already running?'
    class: data-locked
    object: config
    meaning: Another Syncthing uses the same folder.
    fix: Let only one container mount this configuration.
    source: syncthing/syncthing cmd/syncthing/main.go @328d910a
  - match: 'folder marker missing'
    class: file-missing
    object: .stfolder
    meaning: The synchronised folder is empty or not mounted. Syncing stops so that nothing gets deleted elsewhere.
    fix: Mount the right folder. Create .stfolder in it only when it is really the right one.
    source: syncthing/syncthing lib/config/folderconfiguration.go @328d910a
