product: step-ca
images: [smallstep/step-ca]
data:
  - {path: /home/step, note: 'holds the keys of the CA'}
rules:
  - match: 'Serving HTTPS on'
    role: ready
  - match: 'there is no ca.json config file; please run step ca init, or provide config parameters via DOCKER_STEPCA_INIT_ vars'
    class: setting-missing
    object: DOCKER_STEPCA_INIT_NAME
    meaning: The volume has no CA yet, and the settings to make one are missing.
    fix: If there was a CA, mount its volume at /home/step. Only for a new CA, set DOCKER_STEPCA_INIT_NAME and DOCKER_STEPCA_INIT_DNS_NAMES.
    source: smallstep/certificates docker/entrypoint.sh @1c44aeca
  - match: '/home/step/{file}: Permission denied'
    class: path-not-permitted
    object: '/home/step'
    meaning: The folder does not belong to the user of the image, 1000.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R step /home/step`'
    source: smallstep/certificates docker/entrypoint.sh @1c44aeca
  - match: 'error reading /home/step/secrets/password'
    class: file-missing
    object: '/home/step/secrets/password'
    meaning: "The file with the password of the CA's key is missing or cannot be read."
    fix: Put the password that the CA was made with into secrets/password on the volume; a new one cannot open the key.
    source: smallstep/certificates commands/app.go @1c44aeca
  - match: 'error decrypting {file}: x509: decryption password incorrect'
    class: wrong-credentials
    object: secrets/password
    meaning: "The password in the file is not the one of the CA's key."
    fix: Put back the password that was shown when the CA was made.
    source: smallstep/certificates authority/authority_test.go @1c44aeca
  - match: 'No database is configured. ACME provisioners are disabled.'
    role: noise
    meaning: It signs; only ACME needs a database.
