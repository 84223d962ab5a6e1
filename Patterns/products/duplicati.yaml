product: duplicati
images: [duplicati/duplicati, lscr.io/linuxserver/duplicati, linuxserver/duplicati]
repository: https://github.com/duplicati/duplicati
data:
  - {path: /data, note: 'official image'}
  - {path: /config, of: linuxserver}
rules:
  - match: 'Server has started and is listening on'
    role: ready
  - match: 'Database encryption key is required. Supply an encryption key via the environment variable'
    class: setting-missing
    object: SETTINGS_ENCRYPTION_KEY
    meaning: The settings should be encrypted but there is no key.
    fix: If the settings are already encrypted, set SETTINGS_ENCRYPTION_KEY to the old key. Otherwise set it to a long string and never change it.
    source: duplicati/duplicati Duplicati/Library/RestAPI/Strings.cs @66cfb242
    examples:
      match:
        - |
          duplicati-1  | Database encryption key is required. Supply an encryption key via the environment variable SETTINGS_ENCRYPTION_KEY
          duplicati-1 exited with code 1
  - match: 'The database appears to be encrypted, but no key was specified.'
    class: setting-missing
    object: SETTINGS_ENCRYPTION_KEY
    meaning: The settings were written with a key that is now missing.
    fix: Set SETTINGS_ENCRYPTION_KEY to the previous key.
    source: duplicati/duplicati Duplicati/Library/RestAPI/Strings.cs @66cfb242
  - match: 'The database encryption key is blacklisted and cannot be used.'
    class: setting-invalid
    object: SETTINGS_ENCRYPTION_KEY
    meaning: The key is a well-known one.
    fix: Back up the settings database and keep the old key, because a new key cannot decrypt existing settings. Then set SETTINGS_ENCRYPTION_KEY to a long string of your own.
    source: duplicati/duplicati Duplicati/Library/RestAPI/Strings.cs @66cfb242
    examples:
      match:
        - |
          duplicati-1  | The database encryption key is blacklisted and cannot be used.
          duplicati-1 exited with code 1
  - match: 'The database has version {found} but the largest supported version is {known}.'
    class: data-version
    object: '{found}'
    meaning: A newer version of the program has written this database.
    fix: >-
      Use the newer image again. To downgrade instead, stop the container and copy its whole data folder. Then restore
      the pre-upgrade backup; changes since the backup are lost.
    replaces-data: true
    source: duplicati/duplicati Duplicati/Library/SQLiteHelper/Strings.cs @66cfb242
    examples:
      match:
        - |
          duplicati-1  | The database has version 9 but the largest supported version is 8.
          duplicati-1 exited with code 1
      no-match:
        - 'The database has version 7 but the largest supported version is 7: Permission denied'
  - match: 'Unable to read the parameters file "{file}", reason: {cause}'
    class: file-missing
    object: '{file}'
    meaning: The parameters file cannot be read.
    fix: 'Mount it at {file} with read permission.'
    source: duplicati/duplicati Duplicati/Library/RestAPI/Strings.cs @66cfb242
  - match: 'No database encryption key was found. The database will be stored unencrypted.'
    role: noise
    meaning: A security notice; the service still runs.
