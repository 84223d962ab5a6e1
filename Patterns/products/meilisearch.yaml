product: meilisearch
images: [getmeili/meilisearch]
repository: https://github.com/meilisearch/meilisearch
data:
  - {path: /meili_data}
rules:
  - role: ready
    match:
      - 'starting service: "actix-web-service-'
      - 'Server listening on:'
  - match: 'Your database version ({old}) is incompatible with your current engine version ({new}).'
    class: data-version
    meaning: The data was made by an older version, and is not upgraded automatically.
    fix: Start once with --experimental-dumpless-upgrade (--upgrade-db in newer versions) after copying the data, or make a dump with the old version and import it. Deleting the folder loses the data.
    source: meilisearch/meilisearch crates/meilisearch-types/src/versioning.rs @5cb2f2e9
    examples:
      match:
        - |
          meilisearch-1  | Your database version (1.8.3) is incompatible with your current engine version (1.12.0).
          meilisearch-1 exited with code 1
  - match: 'Database version {old} is higher than the Meilisearch version {new}. Downgrade is not supported'
    class: data-version
    meaning: The image was downgraded.
    fix: Use the newer image again.
    source: meilisearch/meilisearch crates/index-scheduler/src/upgrade/mod.rs @5cb2f2e9
  - match: 'The master key must be at least {} bytes in a production environment.'
    class: setting-missing
    object: MEILI_MASTER_KEY
    meaning: MEILI_ENV=production requires a longer master key.
    fix: Set MEILI_MASTER_KEY with 16 bytes or more.
    source: meilisearch/meilisearch crates/meilisearch/src/main.rs @5cb2f2e9
  - match: 'Version file is corrupted and thus Meilisearch is unable to determine the version of the database.'
    class: data-damaged
    object: VERSION
    meaning: The file VERSION is empty or missing, usually after a full disk or a wrong mount.
    fix: >-
      Check that the right folder is mounted. If it is, stop the container and copy the folder, then write the exact
      version that last ran on it, such as 1.12.3, into its file VERSION. Only if that fails, restore a backup; changes
      since the backup are lost.
    replaces-data: true
    source: meilisearch/meilisearch crates/meilisearch-types/src/versioning.rs @5cb2f2e9
    examples:
      match:
        - |
          meilisearch-1  | Version file is corrupted and thus Meilisearch is unable to determine the version of the database.
          meilisearch-1 exited with code 1
      no-match:
        - 'Version file is corrupted and thus Meilisearch is unable to determine the version of the database: No space left on device'
  - match: 'The provided API key is invalid.'
    class: wrong-credentials
    meaning: The client uses an unknown key.
    fix: Use the master key or an API key derived from it. Derived keys change when the master key changes.
    source: meilisearch/meilisearch crates/meilisearch/src/extractors/authentication/error.rs @5cb2f2e9
    examples:
      match:
        - |
          meilisearch-1  | The provided API key is invalid.
  - match: 'The Authorization header is missing. It must use the bearer authorization method.'
    class: wrong-credentials
    object: Authorization
    meaning: The client sent no key.
    fix: Add the Authorization header.
    source: meilisearch/meilisearch crates/meilisearch/src/extractors/authentication/error.rs @5cb2f2e9
    examples:
      match:
        - |
          meilisearch-1  | The Authorization header is missing. It must use the bearer authorization method.
  - match: 'Permission denied (os error 13)'
    class: path-not-permitted
    object: /meili_data
    meaning: The folder cannot be written.
    fix: Check that the user of the container may write to the mount at /meili_data.
    source: bminor/musl src/errno/__strerror.h @86373b49
  - match: 'Index `{index}` not found.'
    class: database-not-prepared
    object: '{index}'
    meaning: The client searches an index that has not been created yet.
    fix: Check the name of the index. If it is new, create it by adding its documents.
    source: meilisearch/meilisearch crates/index-scheduler/src/error.rs @5cb2f2e9
    examples:
      match:
        - |
          meilisearch-1  | Index `books` not found.
          meilisearch-1 exited with code 1
  - match: 'You must provide a master key to secure your instance in a production environment.'
    class: setting-missing
    object: MEILI_MASTER_KEY
    meaning: In production it does not start without a master key.
    fix: Set MEILI_MASTER_KEY to a secret of at least 16 bytes.
    source: output of Meilisearch 1.5.1
  - match: 'No master key was found. The server will accept unidentified requests.'
    role: noise
    meaning: Expected on a test system.
