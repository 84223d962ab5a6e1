product: hedgedoc
images: [quay.io/hedgedoc/hedgedoc, lscr.io/linuxserver/hedgedoc, linuxserver/hedgedoc]
repository: https://github.com/hedgedoc/hedgedoc
data:
  - {path: /hedgedoc/public/uploads, written: true}
rules:
  - match: 'HTTP Server listening at'
    role: ready
  - match: 'Cannot reach database! Exiting.'
    class: connection-refused
    object: CMD_DB_URL
    meaning: The database did not answer after several tries.
    fix: Use its service name in CMD_DB_URL, with the same user and password, and wait for it with a health check.
    source: hedgedoc/hedgedoc app.js @master
  - match: 'Database cannot be reached. Try {count} of {all}. ({cause})'
    class: connection-refused
    object: CMD_DB_URL
    meaning: The database does not answer yet.
    fix: It tries again; if that persists, check CMD_DB_URL.
    source: hedgedoc/hedgedoc app.js @master
  - match: '"imageuploadtype" is not correctly set.'
    class: setting-invalid
    object: CMD_IMAGE_UPLOAD_TYPE
    meaning: The storage type for images is not known, so the file system is used.
    fix: Use filesystem, s3, minio, azure, lutim or imgur.
    source: hedgedoc/hedgedoc lib/config/index.js @master
  - match: 'Config option "enableUploads"/CMD_ENABLE_UPLOADS is not correctly set.'
    class: setting-invalid
    object: CMD_ENABLE_UPLOADS
    meaning: The value is not known.
    fix: Use all, registered or none.
    source: hedgedoc/hedgedoc lib/config/index.js @master
  - match: "Neither 'domain' nor 'CMD_DOMAIN' is configured."
    role: noise
    meaning: It still runs; set CMD_DOMAIN if pages load without styles behind a proxy.
  - match: 'Session secret not set. Using random generated one.'
    role: noise
    meaning: Everybody is logged out at each start; set CMD_SESSION_SECRET.
  - match: 'Content-Security-Policy is disabled.'
    role: noise
    meaning: As configured.
