product: stirling-pdf
images: [stirlingtools/stirling-pdf, frooodle/s-pdf, docker.stirlingpdf.com/stirlingtools/stirling-pdf, ghcr.io/stirling-tools/stirling-pdf]
refuses:
  - says: 'java.nio.file.AccessDeniedException: ./configs/{file}'
    class: path-not-permitted
    object: '/configs'
    means: The mounted folder cannot be written by the user of the container.
    fix: 'Give the mounted folders to the user in user: or PUID, and create them on the host before the first start.'
    source: Stirling-Tools/Stirling-PDF#6060; Stirling-Tools/Stirling-PDF scripts/init-without-ocr.sh
harmless:
  - says: 'Standard Commons Logging discovery in action with spring-jcl'
    why: A hint for its programmers.
data:
  - {path: /configs, note: 'settings.yml and the database of users'}
  - {path: /logs}
