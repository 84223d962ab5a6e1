product: pulsar
images: [apachepulsar/pulsar, apachepulsar/pulsar-all]
repository: https://github.com/apache/pulsar
data:
  - {path: /pulsar/data}
rules:
  - class: path-not-permitted
    match:
      - 'java.nio.file.AccessDeniedException: /pulsar/data/{path}'
      - 'Cannot write to data directory data/standalone/{path}'
    object: '/pulsar/data'
    meaning: The data folder does not belong to the user of the image, 10000; older images ran as root.
    fix: Make the container's user the owner of /pulsar/data.
    source: apache/pulsar#15647; apache/pulsar docker/pulsar/Dockerfile
    examples:
      match:
        - |
          pulsar-1  | java.nio.file.AccessDeniedException: /pulsar/data/metadata
          pulsar-1 exited with code 1
  - match: 'An illegal reflective access operation has occurred'
    role: noise
    meaning: A Java warning intended for developers.
