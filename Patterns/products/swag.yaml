product: swag
images: [lscr.io/linuxserver/swag, linuxserver/swag, ghcr.io/linuxserver/swag]
repository: https://github.com/linuxserver/docker-swag
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'Please pass your URL as an environment variable in your docker run command. See docker info for more details.'
    class: setting-missing
    object: URL
    meaning: The domain is not set, so the container waits indefinitely.
    fix: Set URL=example.com.
    source: linuxserver/docker-swag root/etc/s6-overlay/s6-rc.d/init-require-url/run @bc02502e
  - match: 'Cert does not exist! Please see the validation error above. The issue may be due to incorrect dns or port forwarding settings.'
    class: peer-unreachable
    object: ports 80 and 443
    meaning: "Let's Encrypt could not reach this container under the domain, so there is no certificate and nginx is not started."
    fix: Point the domain at your address and forward port 80 to this container, or use VALIDATION=dns. Test with STAGING=true, because attempts are rate-limited.
    source: linuxserver/docker-swag root/etc/s6-overlay/s6-rc.d/init-certbot-config/run @bc02502e
    examples:
      match:
        - |
          swag-1  | Cert does not exist! Please see the validation error above. The issue may be due to incorrect dns or port forwarding settings.
  - match: 'Cert does not exist! Please see the validation error above. Make sure you entered correct credentials into the {file} file.'
    class: wrong-credentials
    object: '/config/dns-conf'
    meaning: The DNS provider refused the key, so there is no certificate and nginx is not started.
    fix: 'Write a valid key with permission to edit DNS records into {file}.'
    source: linuxserver/docker-swag root/etc/s6-overlay/s6-rc.d/init-certbot-config/run @bc02502e
    examples:
      match:
        - |
          swag-1  | Cert does not exist! Please see the validation error above. Make sure you entered correct credentials into the /config/dns-conf/cloudflare.ini file.
  - match: 'Please set the DNSPLUGIN variable to one of the following:'
    class: setting-invalid
    object: DNSPLUGIN
    meaning: The DNS plugin is missing or has an unknown name.
    fix: Set DNSPLUGIN to a name from the list that follows.
    source: linuxserver/docker-swag root/etc/s6-overlay/s6-rc.d/init-certbot-config/run @bc02502e
  - match: 'ZeroSSL is selected as the cert provider, but the e-mail address has not been entered.'
    class: setting-missing
    object: EMAIL
    meaning: ZeroSSL requires an e-mail address, so the container waits indefinitely.
    fix: "Set EMAIL, or remove CERTPROVIDER to use Let's Encrypt."
    source: linuxserver/docker-swag root/etc/s6-overlay/s6-rc.d/init-certbot-config/run @bc02502e
  - match: 'Unable to retrieve EAB credentials from ZeroSSL.'
    class: peer-unreachable
    object: api.zerossl.com
    meaning: The container cannot reach ZeroSSL or cannot resolve its host names.
    fix: Check DNS and internet access from the container.
    source: linuxserver/docker-swag root/etc/s6-overlay/s6-rc.d/init-certbot-config/run @bc02502e
  - match: 'No e-mail address entered or address invalid'
    role: noise
    meaning: The only effect is that you receive no e-mail about the certificate.
  - match: 'are using certificates from the obsolete location'
    role: noise
    meaning: They still work; change the paths.
  - match: 'The cert is either expired or it expires within the next day. Attempting to renew.'
    role: noise
    meaning: Renewal follows.
