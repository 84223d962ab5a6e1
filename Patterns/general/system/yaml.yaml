# The YAML libraries of Go and Java, in any program. ../docker/compose.yaml has Go's messages for Compose itself.
rules:
  - match:
      - 'yaml: line {:int}: '
      - 'yaml: while parsing'
      - 'yaml: while scanning'
    class: setting-invalid
    meaning: A file that the program reads is not valid YAML. The mistake is at the line in the message, or in the block that begins there.
    fix: >-
      Check the indentation in that file, and replace tabs with spaces. Put a space after each colon, and quote values that
      contain a colon.
    examples:
      match:
        - 'Error loading config: yaml: line 4: did not find expected key'

  - match: 'line {line:int}: field {name:word} not found in type'
    class: setting-invalid
    object: '{name}'
    title: This version does not know the key {name} at line {line} of its configuration
    fix: >-
      Check the spelling and indentation of that key. If the file has worked before, a new version has renamed or moved
      it: follow its release notes, or pin the former version.
    examples:
      match:
        - 'yaml: unmarshal errors: line 12: field retain not found in type archive.Options'

  - match: 'DuplicateKeyException: while constructing a mapping'
    class: setting-invalid
    title: A YAML file has the same key twice
    fix: >-
      Merge the two blocks into one; the log names the key and its line after "found duplicate key". Rebuild the image
      if the file is copied into it.
    examples:
      match:
        - 'org.yaml.snakeyaml.constructor.DuplicateKeyException: while constructing a mapping'
      no-match:
        - 'org.springframework.dao.DuplicateKeyException: could not execute statement'
