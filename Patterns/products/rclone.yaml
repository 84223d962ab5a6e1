product: rclone
images: [rclone/rclone]
repository: https://github.com/rclone/rclone
data:
  - {path: /config/rclone}
  - {path: /data, read: true}
rules:
  - match: "didn't find section in config file"
    class: file-missing
    object: '/config/rclone/rclone.conf'
    meaning: The remote is not in the configuration that the container sees.
    fix: Mount the folder that contains rclone.conf at /config/rclone, and spell the remote's name as it appears in that file.
    source: rclone/rclone fs/fs.go @64ab1ac3
    examples:
      match:
        - |
          rclone-1  | Failed to create file system for "backup:": didn't find section in config file
          rclone-1 exited with code 1
  - match: 'Failed to create file system for "{remote}": {cause}'
    class: setting-invalid
    object: '{remote}'
    meaning: The remote cannot be opened; the rest of the line says why.
    fix: Correct this remote with rclone config.
    source: rclone/rclone cmd/cmd.go @64ab1ac3
  - match: 'Failed to load config file "{file}": {cause}'
    class: setting-invalid
    object: '{file}'
    meaning: 'The configuration cannot be read: wrong password or permissions.'
    fix: Make the file readable, and set RCLONE_CONFIG_PASS if it is encrypted.
    source: rclone/rclone fs/config/config.go @64ab1ac3
    examples:
      match:
        - |
          rclone-1  | Failed to load config file "/config/rclone/rclone.conf": could not parse line: type s3
          rclone-1 exited with code 1
  - match: 'fusermount{}: mount failed:'
    class: kernel-setting
    object: '/dev/fuse'
    meaning: The container has no permission to mount a file system.
    fix: 'Run the mount on the host, or use rclone''s Docker volume plugin. A FUSE mount inside a container needs /dev/fuse and privileges that remove much of its isolation.'
    source: rclone/rclone cmd/mountlib/mount.md @64ab1ac3
    examples:
      match:
        - |
          rclone-1  | ERROR fusermount3: mount failed: Operation not permitted
          rclone-1 exited with code 1
  - match: 'not found - using defaults'
    role: noise
    meaning: This is harmless if the remotes are defined in environment variables.
