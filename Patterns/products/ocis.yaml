product: ocis
images: [owncloud/ocis, owncloud/ocis-rolling, opencloudeu/opencloud, opencloudeu/opencloud-rolling]
data:
  - {path: /etc/ocis, note: 'configuration with the secrets'}
  - {path: /var/lib/ocis}
rules:
  - match: 'The jwt_secret has not been set properly in your config for {program}.'
    class: setting-missing
    object: ocis init
    meaning: 'There is no finished configuration: init was not run, or its file cannot be read or written.'
    fix: Mount the configuration folder with the existing ocis.yaml. A new installation needs the init step of the image first.
    source: owncloud/ocis#5059; opencloud-eu/opencloud opencloud/pkg/init/init.go @ebba8614
  - match: 'The {setting} has not been set properly in your config for {program}.'
    class: setting-missing
    object: '{setting}'
    meaning: A value that init generates is missing, usually after an upgrade.
    fix: Run init --diff in the container, and add what it shows to the configuration.
    source: opencloud-eu/opencloud-compose#13; opencloud-eu/opencloud opencloud/pkg/init/init.go @ebba8614
  - class: path-not-permitted
    match:
      - 'open /etc/ocis/ocis.yaml: permission denied'
      - 'open /etc/opencloud/opencloud.yaml: permission denied'
    object: '/etc/ocis'
    meaning: The configuration folder does not belong to the user of the image, 1000.
    fix: On the host, make uid 1000 the owner of the mounted configuration and data folders.
    source: owncloud/ocis#11513; owncloud/ocis ocis/docker/Dockerfile.linux.amd64
    examples:
      match:
        - |
          ocis-1  | open /etc/ocis/ocis.yaml: permission denied
          ocis-1 exited with code 1
