product: minio
images: [minio/minio, quay.io/minio/minio, bitnami/minio, bitnamilegacy/minio]
image-names: [minio]
repository: https://github.com/minio/minio
data:
  - {path: /data, note: 'as given in command: server /data'}
  - {path: /bitnami/minio/data, of: bitnami}
rules:
  - match: 'MinIO Object Storage Server'
    role: ready
    any-program: true
  - match: 'environment: Invalid credentials'
    class: setting-invalid
    object: MINIO_ROOT_PASSWORD
    meaning: User name shorter than 3 or password shorter than 8 characters.
    fix: Set a longer MINIO_ROOT_USER and MINIO_ROOT_PASSWORD.
    source: minio/minio internal/config/errors.go @7aac2a2c
  - match: 'Missing credential environment variable, "MINIO_ROOT_PASSWORD"'
    class: setting-missing
    object: MINIO_ROOT_PASSWORD
    meaning: Only one of user and password is set.
    fix: Set both MINIO_ROOT_USER and MINIO_ROOT_PASSWORD.
    source: minio/minio internal/config/errors.go @7aac2a2c
  - match: 'Unable to write to the backend'
    class: path-not-permitted
    meaning: The data folder cannot be written.
    fix: Check that the user of the container may write to the mounted drives.
    source: minio/minio internal/config/errors.go @7aac2a2c
  - match: 'Backend version seems to be too recent'
    class: data-version
    object: format.json
    meaning: The data was last used by a newer release.
    fix: Use that release or a newer one.
    source: minio/minio internal/config/errors.go @7aac2a2c
  - match: 'MinIO only supports fresh drive paths'
    class: data-version
    meaning: The folder has files that are not from this storage, or data of the old gateway or file-system mode that releases since 2022 cannot open.
    fix: Check that the right folder is mounted. Data of another MinIO version or layout needs the release that wrote it; do not empty the folder.
    source: minio/minio internal/config/errors.go @7aac2a2c
  - class: port-taken
    match:
      - 'Specified port is already in use'
      - 'Port is already in use'
    meaning: Its port is already in use.
    fix: 'Remove network_mode: host, or change the port in --address.'
    source: minio/minio internal/config/errors.go @7aac2a2c
  - match: '--console-address port cannot be same as --address port'
    class: setting-invalid
    object: '--console-address'
    meaning: The web console and the API use the same port.
    fix: Use --console-address ":9001".
    source: minio/minio cmd/common-main.go @7aac2a2c
  - match: 'Invalid endpoint(s) in erasure mode'
    class: setting-invalid
    meaning: The list of drives is not accepted.
    fix: Use the form http://minio{1...4}/data{1...2}, the same on each node.
    source: minio/minio internal/config/errors.go @7aac2a2c
  - match: 'drive is already being used in another erasure deployment.'
    class: cluster-membership
    meaning: The number of drives differs from what is stored on them.
    fix: Use the same drive list as at the first start. An erasure set cannot be expanded by adding single drives.
    source: minio/minio cmd/format-erasure.go @7aac2a2c
    examples:
      match:
        - |
          minio-1  | ERROR /data1 drive is already being used in another erasure deployment.
          minio-1 exited with code 1
  - match: 'Unable to initialize backend{cause}'
    class: cluster-membership
    meaning: Not enough nodes or drives answer yet; it tries again.
    fix: This is normal while other nodes start. If it persists, check the host names and that all nodes run the same command.
    source: minio/minio cmd/erasure-server-pool.go @7aac2a2c
    examples:
      match:
        - |
          minio-1  | Unable to initialize backend: file access denied
          minio-1 exited with code 1
  - match: 'Cannot read the TLS certificate'
    class: tls
    meaning: public.crt or private.key cannot be read.
    fix: Make the container's user the owner of both files under /root/.minio/certs or --certs-dir.
    source: minio/minio internal/config/errors.go @7aac2a2c
    examples:
      match:
        - |
          minio-1  | Cannot read the TLS certificate
          minio-1 exited with code 1
  - match: 'Fatal glibc error: CPU does not support x86-64-v2'
    class: wrong-platform
    object: x86-64-v2
    meaning: Newer images need a newer processor or the CPU type host for the virtual machine.
    fix: Use a tag that ends in -cpuv1.
    source: bminor/glibc sysdeps/x86/dl-get-cpu-features.c
  - match: 'Invalid MINIO_SERVER_URL value in environment variable'
    class: setting-invalid
    object: MINIO_SERVER_URL
    meaning: The address is not a full URL.
    fix: Write http:// or https:// with the host; leave it out if unsure.
    source: minio/minio cmd/common-main.go @7aac2a2c
  - match: 'You are running an older version of MinIO released'
    role: noise
    meaning: An update notice.
  - match: 'Detected default credentials'
    role: noise
    meaning: Change the default credentials before others can reach the port.
  - match: 'found backend type fs, expected xl or xl-single'
    class: data-version
    meaning: The data is in the file system format, which MinIO dropped with RELEASE.2022-10-29T06-21-33Z.
    fix: >-
      Run RELEASE.2022-10-24T18-35-07Z on this data. To upgrade, start a new server on an empty volume, and copy the
      settings and buckets to it with mc.
    source: >-
      minio/docs source/operations/deployments/baremetal-migrate-fs-gateway.rst @35f2bb81; the wording is from its
      source code
    examples:
      match:
        - 'ERROR Unable to use the drive /data: Drive /data: found backend type fs, expected xl or xl-single - to migrate to a supported backend visit https://min.io/docs'
