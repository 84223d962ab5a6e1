product: peertube
images: [chocobozzz/peertube, ghcr.io/chocobozzz/peertube]
ready:
  - 'server listening on'
refuses:
  - says: 'secrets.peertube is missing in config. Generate one using `openssl rand -hex 32`'
    class: setting-missing
    object: PEERTUBE_SECRET
    means: The key of the instance is not given.
    fix: Set PEERTUBE_SECRET to the output of openssl rand -hex 32 and keep it.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - says: 'You need to enable at least Web Video transcoding or HLS transcoding.'
    class: setting-invalid
    object: transcoding
    means: Transcoding is on, but both of its kinds are off.
    fix: Turn on one of the two, or transcoding off.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - says: 'object_storage.{kind}.bucket_name should be set when object storage support is enabled.'
    class: setting-missing
    object: 'object_storage.{kind}.bucket_name'
    means: S3 is on, but a bucket is not named.
    fix: 'Name the bucket for {kind}.'
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - says: 'Please rename transcoding.webtorrent.enabled key to transcoding.web_videos.enabled in your configuration file'
    class: setting-invalid
    object: transcoding.web_videos.enabled
    means: An old name of a setting is still in the file.
    fix: Rename it in production.yaml.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - says: 'It seems PeerTube was started (and created some data) with another domain name.'
    class: setting-invalid
    object: PEERTUBE_WEBSERVER_HOSTNAME
    means: The data belongs to another domain, so other servers will not talk to it.
    fix: Set PEERTUBE_WEBSERVER_HOSTNAME back to the first name, or run npm run update-host after a backup.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - says: should not be in the production directory of PeerTube.
    class: setting-invalid
    object: storage
    means: A storage folder is in /app/storage, which is on no volume and is lost with the container.
    fix: Copy /app/storage out of the container before you recreate it, then point the storage settings to folders below /data.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
harmless:
  - says: 'SMTP is not configured so the contact form will not work.'
    why: It serves without mail.
  - says: 'did not match any deployment config file names.'
    why: The settings come from the environment.
data:
  - {path: /data, uid: 999}
  - {path: /config, uid: 999}
