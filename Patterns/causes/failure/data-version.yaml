title: The data is from another version
explanation: >-
  This version cannot read the data, or the data must be upgraded first. Usually a new image was
  started on an existing volume. With a tag such as latest, any pull can cause that.
class: data-version
last-resort: true
evidence:
  - {finding: failure/data-version, decisive: true}
  - failure/perhaps/data-version
remedy:
  title: 'Run the version that wrote the data, or upgrade it step by step'
  danger: 'An older version may damage data that a newer one has opened. Back up the data first.'
  steps:
    - do: 'Stop the container and copy its data, then set the image''s tag back to the version that wrote it'
    - do: 'Recreate {service}'
      operation: recreate
source: the words that programs use for this kind of fault
