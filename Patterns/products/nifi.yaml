product: nifi
images: [apache/nifi]
data:
  - {path: /opt/nifi/nifi-current/conf}
  - {path: /opt/nifi/nifi-current/flowfile_repository}
rules:
  - role: ready
    match:
      - 'Started Application in'
      - 'NiFi has started. The UI is available at'
  - match: 'Sensitive Properties Key [{key}] is required'
    class: setting-missing
    object: NIFI_SENSITIVE_PROPS_KEY
    meaning: The key for the passwords in the flow is missing.
    fix: Set NIFI_SENSITIVE_PROPS_KEY to at least 12 characters, or to the old one where there is a flow.
    source: apache/nifi nifi-framework-bundle/nifi-framework/nifi-framework-core/src/main/java/org/apache/nifi/encrypt/PropertyEncryptorFactory.java @60319e26
  - match: 'Check that the nifi.sensitive.props.key value in nifi.properties matches the value used'
    class: setting-invalid
    object: NIFI_SENSITIVE_PROPS_KEY
    meaning: The flow was saved with another key.
    fix: Put back the key with which the flow was written; conf/nifi.properties of the old container has it.
    source: apache/nifi nifi-framework-bundle/nifi-framework/nifi-framework-core/src/main/java/org/apache/nifi/controller/serialization/FlowSynchronizationUtils.java @60319e26
  - match: 'Must specify an absolute path to the keystore being used.'
    class: setting-missing
    object: KEYSTORE_PATH
    meaning: https with custom certificates needs a keystore.
    fix: Set KEYSTORE_PATH, KEYSTORE_TYPE and KEYSTORE_PASSWORD.
    source: apache/nifi nifi-docker/dockerhub/sh/secure.sh @60319e26
    examples:
      match:
        - |
          nifi-1  | Must specify an absolute path to the keystore being used.
          nifi-1 exited with code 1
  - match: 'Must specify an absolute path to the truststore being used.'
    class: setting-missing
    object: TRUSTSTORE_PATH
    meaning: https with custom certificates needs a truststore.
    fix: Set TRUSTSTORE_PATH, TRUSTSTORE_TYPE and TRUSTSTORE_PASSWORD.
    source: apache/nifi nifi-docker/dockerhub/sh/secure.sh @60319e26
  - match: 'Keystore file specified ({file}) does not exist.'
    class: file-missing
    object: '{file}'
    meaning: The keystore or truststore is not in the container.
    fix: 'Mount it at {file}.'
    source: apache/nifi nifi-docker/dockerhub/sh/secure.sh @60319e26
