product: trino
images: [trinodb/trino, starburstdata/starburst-enterprise]
repository: https://github.com/trinodb/trino
rules:
  - match: '======== SERVER STARTED ========'
    role: ready
  - match: "Configuration property '{property}' was not used"
    class: setting-invalid
    object: '{property}'
    meaning: 'This version does not know {property}, so it does not start.'
    fix: 'Remove {property} from the catalog file or from config.properties, or use its new name.'
    source: trinodb/trino#17781
    examples:
      match:
        - |
          trino-1  | Configuration property 'query.max-total-memory-per-node' was not used
          trino-1 exited with code 1
  - match: "Invalid value '{value}' for type {type} (property '{property}')"
    class: setting-invalid
    object: '{property}'
    meaning: '{property} does not take this value.'
    fix: Correct it in the catalog file.
    source: trinodb/trino#17781
    examples:
      match:
        - |
          trino-1  | Invalid value 'lots' for type DataSize (property 'query.max-memory')
          trino-1 exited with code 1
  - class: file-missing
    match:
      - 'Config file is missing: {file}'
      - 'JVM config file is missing: {file}'
    object: '{file}'
    meaning: The mounted folder hides the configuration of the image.
    fix: Mount single files below /etc/trino, or add all files that the image has there.
    source: bitsondatadev/trino-getting-started#19
  - match: 'Invalid configuration property {property}: file does not exist: {file}'
    class: file-missing
    object: '{property}'
    meaning: A setting names a file that is not in the container.
    fix: 'Mount {file}, or correct {property}.'
    source: trinodb/trino#15980
  - match: Configuration property '{}' has been replaced. Use
    role: noise
    meaning: The old name still works in this version.
