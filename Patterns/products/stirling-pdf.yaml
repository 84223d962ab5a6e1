product: stirling-pdf
images: [stirlingtools/stirling-pdf, frooodle/s-pdf, docker.stirlingpdf.com/stirlingtools/stirling-pdf, ghcr.io/stirling-tools/stirling-pdf]
repository: https://github.com/Stirling-Tools/Stirling-PDF
data:
  - {path: /configs, note: 'settings.yml and the database of users'}
  - {path: /logs}
rules:
  - match: 'java.nio.file.AccessDeniedException: ./configs/{file}'
    class: path-not-permitted
    object: '/configs'
    meaning: The mounted folder cannot be written by the user of the container.
    fix: 'Change the owner of the mounted folders to the user set in user: or PUID, and create them on the host before the first start.'
    source: Stirling-Tools/Stirling-PDF#6060; Stirling-Tools/Stirling-PDF scripts/init-without-ocr.sh
    examples:
      match:
        - |
          stirling-pdf-1  | java.nio.file.AccessDeniedException: ./configs/settings.yml
          stirling-pdf-1 exited with code 1
  - match: 'Standard Commons Logging discovery in action with spring-jcl'
    role: noise
    meaning: This notice is for the application's developers.
