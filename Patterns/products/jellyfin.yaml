product: jellyfin
images: [jellyfin/jellyfin, lscr.io/linuxserver/jellyfin, ghcr.io/jellyfin/jellyfin]
repository: https://github.com/jellyfin/jellyfin
data:
  - {path: /config, note: 'uid: user of the container'}
  - {path: /cache, note: 'uid: user of the container'}
rules:
  - match: "Access to the path '{path}' is denied"
    class: path-not-permitted
    object: '{path}'
    meaning: "The folder is not owned by the user in the service's user: setting."
    fix: 'Give the uid in the user: setting access to {path}. Change the owner only of the config and cache folders; media need only be readable.'
    source: dotnet/runtime
    examples:
      match:
        - |
          jellyfin-1  | System.UnauthorizedAccessException: Access to the path '/config/log' is denied.
          jellyfin-1 exited with code 1
  - match: 'Kestrel failed to start! This is most likely due to an invalid address or port bind - correct your bind configuration in network.xml and try again'
    class: port-taken
    object: '8096'
    meaning: The port is in use, or the bind address does not belong to the container.
    fix: Free the port if you use host networking, or correct the address in network.xml in the config volume.
    source: jellyfin/jellyfin Jellyfin.Server/Program.cs @c3ed1407ca
    examples:
      match:
        - |
          jellyfin-1  | Kestrel failed to start! This is most likely due to an invalid address or port bind - correct your bind configuration in network.xml and try again
          jellyfin-1 exited with code 1
  - match: 'The server is expected to host the web client, but the provided content directory is either invalid or empty: {path}'
    class: file-missing
    object: '{path}'
    meaning: The web files are missing from the image or hidden by a mount.
    fix: Remove the mount over that folder, or pull the image again.
    source: jellyfin/jellyfin Jellyfin.Server/Program.cs @c3ed1407ca
  - match: 'The path `{path}` has insufficient free space. Available: {}, Required: {needed}'
    class: disk-full
    object: '{path}'
    meaning: The volume has less than 2 GB free, and the server refuses to start.
    fix: Free space on the disk of the config or cache volume.
    versions: ">=10.11"
    source: jellyfin/jellyfin Jellyfin.Server.Implementations/StorageHelpers/StorageHelper.cs @c3ed1407ca
  - match: 'Your database does not meet the required standard. Only upgrades from server version 10.9.11 or above are supported.'
    class: data-version
    object: library.db
    meaning: The data is too old for a direct upgrade.
    fix: >-
      Stop the container and copy the config folder. Then start 10.10.7 once on this volume, and then the newer version.
    versions: ">=10.11"
    source: jellyfin/jellyfin Jellyfin.Server/Migrations/Routines/20250420193000_MigrateLibraryDbCompatibilityCheck.cs @c3ed1407ca
    examples:
      match:
        - |
          jellyfin-1  | Your database does not meet the required standard. Only upgrades from server version 10.9.11 or above are supported.
          jellyfin-1 exited with code 1
  - match: 'Expected to find only {marker} but found marker for {other}.'
    class: setting-invalid
    object: '{other}'
    meaning: Two Jellyfin folders (for example config and cache) are set to the same place.
    fix: Give each folder its own mount.
    versions: ">=10.11"
    source: jellyfin/jellyfin Emby.Server.Implementations/AppBase/BaseApplicationPaths.cs @c3ed1407ca
  - match: 'Failed to find valid ffmpeg'
    class: module-missing
    object: ffmpeg
    meaning: No usable ffmpeg is at the configured path.
    fix: Clear the ffmpeg path in encoding.xml or unset JELLYFIN_FFMPEG, so that the one of the image is used.
    source: jellyfin/jellyfin Emby.Server.Implementations/ApplicationHost.cs @c3ed1407ca
  - match: "Certificate file '{path}' does not exist."
    class: file-missing
    object: '{path}'
    meaning: The https certificate of network.xml is not in the container.
    fix: Mount it at that path.
    source: jellyfin/jellyfin Emby.Server.Implementations/ApplicationHost.cs @c3ed1407ca
  - match: 'Failed to apply migrations{cause}'
    class: data-version
    object: jellyfin.db
    meaning: The database could not be migrated.
    fix: Read the reason in the line. Stop the container and copy the config folder before you change it.
    source: jellyfin/jellyfin Jellyfin.Server/Migrations/JellyfinMigrationService.cs @c3ed1407ca
    examples:
      match:
        - |
          jellyfin-1  | Failed to apply migrations: the database is from a newer version
          jellyfin-1 exited with code 1
  - match: 'I-frame image extraction failed, will attempt standard way.'
    role: noise
    meaning: Another extraction method is tried for that video.
  - match: 'FFmpeg: Skipping FFmpeg Validation due to FFmpeg:novalidation set to true'
    role: noise
    meaning: You switched the check off.
  - match: 'Error in Directory watcher for: {} on the number of inotify watches has been reached'
    class: kernel-setting
    object: fs.inotify.max_user_watches
    meaning: The host's limit of file watches is too low for the library, so new files are not noticed.
    fix: Run `sudo sysctl -w fs.inotify.max_user_watches=524288` on the host, and save the setting in /etc/sysctl.d.
    source: jellyfin/jellyfin.org docs/general/administration/troubleshooting.md @04dc6a60
    examples:
      match:
        - '[2026-01-05 10:00:00.000 +00:00] [ERR] Error in Directory watcher for: "/media/movies" System.IO.IOException: The configured user limit (8192) on the number of inotify watches has been reached.'
  - match: 'Failed to bind to port 1900: {}DLNA will be unavailable'
    class: port-taken
    object: '1900'
    meaning: Another program uses UDP port 1900, so DLNA clients cannot find the server.
    fix: If you need DLNA, stop the other DLNA or UPnP server on this host; the port cannot be changed.
    source: jellyfin/jellyfin.org docs/general/post-install/networking/3_dlna.md @04dc6a60
    examples:
      match:
        - '[2026-01-05 10:00:00.000 +00:00] [ERR] Failed to bind to port 1900: "Address already in use". DLNA will be unavailable'
