product: peertube
images: [chocobozzz/peertube, ghcr.io/chocobozzz/peertube]
repository: https://github.com/Chocobozzz/PeerTube
data:
  - {path: /data, uid: 999}
  - {path: /config, uid: 999}
rules:
  - match: 'server listening on'
    role: ready
  - match: 'secrets.peertube is missing in config. Generate one using `openssl rand -hex 32`'
    class: setting-missing
    object: PEERTUBE_SECRET
    meaning: The instance's secret is not set.
    fix: Set PEERTUBE_SECRET to the output of openssl rand -hex 32 and keep it.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - match: 'You need to enable at least Web Video transcoding or HLS transcoding.'
    class: setting-invalid
    object: transcoding
    meaning: Transcoding is on, but both Web Video and HLS transcoding are off.
    fix: Turn on one of the two, or turn transcoding off.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
    examples:
      match:
        - |
          peertube-1  | You need to enable at least Web Video transcoding or HLS transcoding.
          peertube-1 exited with code 1
  - match: 'object_storage.{kind}.bucket_name should be set when object storage support is enabled.'
    class: setting-missing
    object: 'object_storage.{kind}.bucket_name'
    meaning: S3 is on, but a bucket is not named.
    fix: 'Name the bucket for {kind}.'
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - match: 'Please rename transcoding.webtorrent.enabled key to transcoding.web_videos.enabled in your configuration file'
    class: setting-invalid
    object: transcoding.web_videos.enabled
    meaning: An old name of a setting is still in the file.
    fix: Rename it in production.yaml.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - match: 'It seems PeerTube was started (and created some data) with another domain name.'
    class: setting-invalid
    object: PEERTUBE_WEBSERVER_HOSTNAME
    meaning: The data belongs to another domain, so other servers will not talk to it.
    fix: Set PEERTUBE_WEBSERVER_HOSTNAME back to the original host name, or run npm run update-host after a backup.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
    examples:
      match:
        - |
          peertube-1  | It seems PeerTube was started (and created some data) with another domain name.
  - match: should not be in the production directory of PeerTube.
    class: setting-invalid
    object: storage
    meaning: A storage folder is in /app/storage, which is not on a volume and is lost with the container.
    fix: Copy /app/storage out of the container before you recreate it, then point the storage settings to folders below /data.
    source: Chocobozzz/PeerTube server/core/initializers/checker-after-init.ts
  - match: 'SMTP is not configured so the contact form will not work.'
    role: noise
    meaning: PeerTube runs, but cannot send email.
  - match: 'did not match any deployment config file names.'
    role: noise
    meaning: The settings come from the environment.
