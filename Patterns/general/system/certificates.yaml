# Certificates, keys and encrypted data.
rules:
  - match:
      - 'PKIX path building failed: {cause}: unable to find valid certification path to requested target'
      - 'unable to find valid certification path to requested target'
    class: tls
    title: Java does not trust the server's certificate
    meaning: Java has its own trust store, which lacks the CA of this server or of a proxy in between.
    fix: >-
      Import the CA certificate in the Dockerfile with `keytool -importcert -cacerts -noprompt -alias my-ca -file
      ca.crt`, and check that the server sends its full chain.
    examples:
      match:
        - 'javax.net.ssl.SSLHandshakeException: PKIX path building failed: sun.security.provider.certpath.SunCertPathBuilderException: unable to find valid certification path to requested target'

  - match:
      - 'x509: failed to load system roots and no roots provided'
      - 'the trustAnchors parameter must be non-empty'
    class: tls
    title: The image has no CA certificates
    meaning: The trust store is missing or empty, so no server can be verified.
    fix: >-
      Install ca-certificates in the final image (and ca-certificates-java for Debian's Java). For a scratch image, copy
      /etc/ssl/certs from the build stage.
    examples:
      match:
        - 'error: x509: failed to load system roots and no roots provided'

  - match:
      - 'x509: cannot validate certificate for {ip} because it doesn''t contain any IP SANs'
      - 'Hostname/IP does not match certificate''s altnames: {cause}'
      - 'certificate relies on legacy Common Name field'
      - 'No subject alternative'
      - 'x509: certificate is valid for {names}, not {name:host}'
      - 'certificate verify failed: Hostname mismatch, certificate is not valid for'
    class: tls
    title: The certificate was issued for a different host name
    meaning: >-
      The name that the client uses is not among the certificate's subject alternative names. Trusting its CA does not
      change that.
    fix: >-
      Connect by a name that the certificate lists, for example through a network alias, or reissue it with this name in
      subjectAltName.
    examples:
      match:
        - 'error: Get "https://api:8443/": x509: certificate is valid for localhost, not api'

  - match:
      - 'tls: private key does not match public key'
      - 'key values mismatch'
    class: tls
    title: The private key does not belong to the certificate
    meaning: The files are from different requests, or the chain is in the wrong order.
    fix: >-
      Use the key that was created with this certificate, and put the server's certificate first in the chain file.
    examples:
      match:
        - 'error: tls: private key does not match public key'

  - match:
      - 'failed to find any PEM data in'
      - 'PEM routines:{}no start line'
      - 'No Private Key found in {path}'
    class: tls
    title: A certificate or key is not in PEM format
    meaning: The file is empty, binary or swapped with another, or it lost its line breaks in a variable.
    fix: >-
      Check that it begins with a BEGIN line of the right kind, and mount it as a file. `openssl x509 -inform der`
      converts a binary certificate.
    examples:
      match:
        - 'error: tls: failed to find any PEM data in certificate input'

  - match:
      - 'Keystore was tampered with, or password was incorrect'
      - 'keystore password was incorrect'
      - 'mac verify failure'
    class: tls
    title: The keystore cannot be opened with this password
    meaning: The password is wrong, or the runtime is too old for the keystore's format.
    fix: Test the password with `keytool -list -keystore FILE`. In a compose file, write each $ in it as $$.
    examples:
      match:
        - 'java.io.IOException: keystore password was incorrect'

  - match:
      - 'dh key too small'
      - 'ee key too small'
      - 'ca md too weak'
    class: tls
    title: A key or signature is too weak for OpenSSL
    meaning: Current images reject short keys and signatures with MD5 or SHA-1.
    fix: >-
      Reissue the certificate with SHA-256 and at least 2048 bits. For "dh key", give the server DH parameters of that
      size.
    examples:
      match:
        - 'ssl.SSLError: [SSL: DH_KEY_TOO_SMALL] dh key too small (_ssl.c:1006)'

  - match: 'unsafe legacy renegotiation disabled'
    class: tls
    title: The server's TLS implementation is outdated
    meaning: OpenSSL 3 requires secure renegotiation, which the server or a proxy in between does not support.
    fix: Upgrade that server or proxy, or ask its operator to enable secure renegotiation (RFC 5746).
    examples:
      match:
        - 'ssl.SSLError: [SSL: UNSAFE_LEGACY_RENEGOTIATION_DISABLED] unsafe legacy renegotiation disabled (_ssl.c:1006)'

  - match:
      - 'cipher: message authentication failed'
      - 'bad decrypt'
      - 'Unsupported state or unable to authenticate data'
      - 'fernet.InvalidToken'
      - 'The MAC is invalid'
    class: wrong-credentials
    title: Data cannot be decrypted with the configured key
    meaning: >-
      The key or passphrase differs from the one that encrypted the data. A key that was generated inside a container is
      lost with it.
    fix: >-
      Restore the original encryption key from your earlier settings or a backup, and give all replicas the same one. A
      new key cannot read the existing data.
    examples:
      match:
        - 'Error: Unsupported state or unable to authenticate data'

  - match:
      - 'Fernet key must be 32'
      - 'Invalid key length'
      - 'invalid key size'
    class: setting-invalid
    title: An encryption key has the wrong length
    meaning: An encryption key in the program's settings is empty, cut off, or in a different encoding than the program expects.
    fix: >-
      If encrypted data exists, restore the complete original key. Otherwise generate one with the length and
      encoding that the error or the program's documentation gives.
    examples:
      match:
        - 'ValueError: Fernet key must be 32 url-safe base64-encoded bytes.'
