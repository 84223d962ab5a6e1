product: hedgedoc
images: [quay.io/hedgedoc/hedgedoc, lscr.io/linuxserver/hedgedoc, linuxserver/hedgedoc]
ready:
  - 'HTTP Server listening at'
refuses:
  - says: 'Cannot reach database! Exiting.'
    class: connection-refused
    object: CMD_DB_URL
    means: The database did not answer after several tries.
    fix: Use its service name in CMD_DB_URL, with the same user and password, and wait for it with a health check.
    source: hedgedoc/hedgedoc app.js @master
  - says: 'Database cannot be reached. Try {count} of {all}. ({cause})'
    class: connection-refused
    object: CMD_DB_URL
    means: The database does not answer yet.
    fix: It tries again; if that does not end, check CMD_DB_URL.
    source: hedgedoc/hedgedoc app.js @master
  - says: '"imageuploadtype" is not correctly set.'
    class: setting-invalid
    object: CMD_IMAGE_UPLOAD_TYPE
    means: The place for pictures is not known, so the file system is used.
    fix: Use filesystem, s3, minio, azure, lutim or imgur.
    source: hedgedoc/hedgedoc lib/config/index.js @master
  - says: 'Config option "enableUploads"/CMD_ENABLE_UPLOADS is not correctly set.'
    class: setting-invalid
    object: CMD_ENABLE_UPLOADS
    means: The value is not known.
    fix: Use all, registered or none.
    source: hedgedoc/hedgedoc lib/config/index.js @master
harmless:
  - says: "Neither 'domain' nor 'CMD_DOMAIN' is configured."
    why: It runs; set CMD_DOMAIN if pages lack their style behind a proxy.
  - says: 'Session secret not set. Using random generated one.'
    why: Everybody is logged out at each start; set CMD_SESSION_SECRET.
  - says: 'Content-Security-Policy is disabled.'
    why: Set so.
data:
  - {path: /hedgedoc/public/uploads}
