product: pulsar
images: [apachepulsar/pulsar, apachepulsar/pulsar-all]
refuses:
  - says:
      - 'java.nio.file.AccessDeniedException: /pulsar/data/{path}'
      - 'Cannot write to data directory data/standalone/{path}'
    class: path-not-permitted
    object: '/pulsar/data'
    means: The data folder does not belong to the user of the image, 10000; older images ran as root.
    fix: Give /pulsar/data to the user that the container runs as.
    source: apache/pulsar#15647; apache/pulsar docker/pulsar/Dockerfile
harmless:
  - says: 'An illegal reflective access operation has occurred'
    why: A hint of Java for programmers.
data:
  - {path: /pulsar/data}
