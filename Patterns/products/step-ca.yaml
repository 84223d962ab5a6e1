product: step-ca
images: [smallstep/step-ca]
repository: https://github.com/smallstep/certificates
data:
  - {path: /home/step, note: 'holds the keys of the CA'}
rules:
  - match: 'Serving HTTPS on'
    role: ready
  - match: 'there is no ca.json config file; please run step ca init, or provide config parameters via DOCKER_STEPCA_INIT_ vars'
    class: setting-missing
    object: DOCKER_STEPCA_INIT_NAME
    meaning: The volume has no CA yet, and the settings to create one are missing.
    fix: If there was a CA, mount its volume at /home/step. Only for a new CA, set DOCKER_STEPCA_INIT_NAME and DOCKER_STEPCA_INIT_DNS_NAMES.
    source: smallstep/certificates docker/entrypoint.sh @1c44aeca
  - match: '/home/step/{file}: Permission denied'
    class: path-not-permitted
    object: '/home/step'
    meaning: The folder does not belong to the image's user (uid 1000).
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R step /home/step`'
    source: smallstep/certificates docker/entrypoint.sh @1c44aeca
  - match: 'error reading /home/step/secrets/password'
    class: file-missing
    object: '/home/step/secrets/password'
    meaning: "The file with the password of the CA's key is missing or cannot be read."
    fix: Put the password that the CA was created with into secrets/password on the volume; a new password cannot decrypt the key.
    source: smallstep/certificates commands/app.go @1c44aeca
    examples:
      match:
        - |
          step-ca-1  | error reading /home/step/secrets/password: no such file or directory
          step-ca-1 exited with code 1
  - match: 'error decrypting {file}: x509: decryption password incorrect'
    class: wrong-credentials
    object: secrets/password
    meaning: "The password in the file does not match the CA's key."
    fix: Restore the password that was shown when the CA was created.
    source: smallstep/certificates authority/authority_test.go @1c44aeca
    examples:
      match:
        - |
          step-ca-1  | error decrypting /home/step/secrets/intermediate_ca_key: x509: decryption password incorrect
          step-ca-1 exited with code 1
  - match: 'No database is configured. ACME provisioners are disabled.'
    role: noise
    meaning: The CA still signs certificates; only ACME needs a database.
