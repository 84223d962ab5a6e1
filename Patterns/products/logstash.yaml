product: logstash
images: [logstash, docker.elastic.co/logstash/logstash, opensearchproject/logstash-oss-with-opensearch-output-plugin, bitnami/logstash]
repository: https://github.com/elastic/logstash
data:
  - {path: /usr/share/logstash/data, note: persistent queue}
  - {path: /usr/share/logstash/pipeline, read: true, note: 'pipelines, read-only is fine'}
rules:
  - role: ready
    match:
      - 'Pipelines running'
      - 'Successfully started Logstash API endpoint'
  - match: 'No config files found: {path}. Can you make sure this path is a logstash config file?'
    class: file-missing
    object: '{path}'
    meaning: Nothing was found where the pipeline should be.
    fix: Mount the files to /usr/share/logstash/pipeline and check the pattern in pipelines.yml.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
  - match: 'Failed to execute action{cause}'
    class: setting-invalid
    meaning: The pipeline could not be created; the rest of the message gives the line and column of the first invalid token.
    fix: Correct that line; test with --config.test_and_exit.
    source: elastic/logstash logstash-core/lib/logstash/agent.rb @5e535656
  - match: "Could not find any plugin type named '{type}'"
    class: module-missing
    meaning: A pipeline asks for a kind of plugin that does not exist.
    fix: Correct the name.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
  - match: 'Missing a required setting for the {plugin} {type} plugin:'
    class: setting-missing
    object: '{plugin}'
    meaning: A plugin lacks a setting that it must have.
    fix: Add it in the pipeline.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
  - match: 'Invalid setting for {plugin} {type} plugin:'
    class: setting-invalid
    object: '{plugin}'
    meaning: A value has the wrong form.
    fix: Correct the value that the next lines show.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
  - match: 'Logstash could not be started because there is already another instance using the configured data directory.'
    class: data-locked
    meaning: Two instances share path.data, or a killed one left its .lock.
    fix: >-
      Give each instance its own volume for path.data. The old volume has the data, so leave it with the one that wrote
      it.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
    examples:
      match:
        - |
          logstash-1  | Logstash could not be started because there is already another instance using the configured data directory.
          logstash-1 exited with code 1
  - match: 'Logstash tried to bind to port {port}, but the port is already in use.'
    class: port-taken
    object: '{port}'
    meaning: The API port is taken in this network namespace.
    fix: Change api.http.port or stop using host networking.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
    examples:
      match:
        - |
          logstash-1  | Logstash tried to bind to port 9600, but the port is already in use.
          logstash-1 exited with code 1
  - match: 'Failed to read pipelines yaml file. Location: {path}'
    class: file-missing
    object: pipelines.yml
    meaning: The file cannot be read or is a folder.
    fix: Mount the file, not a folder; give read permission to uid 1000.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
  - match: 'The given configuration is invalid. Reason: {cause}'
    class: setting-invalid
    meaning: The pipeline text has an error.
    fix: Correct the error at the reported location.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
    examples:
      match:
        - |
          logstash-1  | The given configuration is invalid. Reason: Expected one of "input", "filter", "output" at line 1, column 1
          logstash-1 exited with code 1
  - match: 'Your settings are invalid. Reason: {cause}'
    class: setting-invalid
    meaning: logstash.yml or an environment variable has a bad value.
    fix: Correct the setting that the error names, in logstash.yml or the environment.
    source: elastic/logstash logstash-core/locales/en.yml @5e535656
    examples:
      match:
        - |
          logstash-1  | Your settings are invalid. Reason: Setting "pipeline.worker" is unknown
          logstash-1 exited with code 1
