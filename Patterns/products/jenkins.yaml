product: jenkins
images: [jenkins/jenkins]
repository: https://github.com/jenkinsci/jenkins
data:
  - {path: /var/jenkins_home, uid: 1000, written: true}
rules:
  - match: 'Jenkins is fully up and running'
    role: ready
  - match: 'Can not write to {file}. Wrong volume permissions?'
    class: path-not-permitted
    object: /var/jenkins_home
    meaning: The mounted home folder is not owned by uid 1000.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /var/jenkins_home`'
    source: jenkinsci/docker jenkins.sh @2.578
  - match: 'INSTALL WARNING: User: {user} missing rw permissions on JENKINS_HOME: {home}'
    class: path-not-permitted
    object: '{home}'
    meaning: The home folder cannot be read or written by the container's user; the start fails right after.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /var/jenkins_home`'
    source: jenkinsci/docker jenkins.sh @2.578
  - match: 'Running with Java {version} from {home}, which is older than the minimum required version (Java {needed}).'
    class: protocol-mismatch
    object: '{version}'
    meaning: The WAR file needs a newer Java than the image or agent has.
    fix: Take a newer image tag (or the jdk variant that the message asks for).
    source: jenkinsci/jenkins war/src/main/java/executable/Main.java @ff9430ee1d
  - match: 'Running with Java {version} from {home}, which is not yet fully supported.'
    class: protocol-mismatch
    object: '{version}'
    meaning: Java in the image is newer than this Jenkins accepts.
    fix: Use the official tag with its own Java, or upgrade Jenkins.
    source: jenkinsci/jenkins war/src/main/java/executable/Main.java @ff9430ee1d
  - match: 'Unable to read {file}.xml'
    class: data-damaged
    object: '{file}.xml'
    meaning: An XML file of the home folder cannot be parsed, after a full disk or a downgrade.
    fix: >-
      Read the exception below it, which may only be a denied permission. If the XML is damaged, copy that file, then
      repair it. Only if that fails, restore this one file from a backup, which loses its later changes. Deleting it
      loses the job or setting in it.
    replaces-data: true
    source: jenkinsci/jenkins core/src/main/java/hudson/XmlFile.java @ff9430ee1d
    examples:
      match:
        - |
          jenkins-1  | java.io.IOException: Unable to read /var/jenkins_home/config.xml
          jenkins-1 exited with code 1
      no-match:
        - 'Unable to read main.xml: No space left on device'
  - match: 'Unable to create the home directory ‘{home}’. This is most likely a permission problem.'
    class: path-not-permitted
    object: '{home}'
    meaning: JENKINS_HOME does not exist and cannot be created.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 1000:1000 /var/jenkins_home`'
    source: jenkinsci/jenkins core/src/main/resources/hudson/util/NoHomeDir/index.properties @ff9430ee1d
  - match: 'Plugin is missing: {plugin} ({version})'
    class: module-missing
    object: '{plugin}'
    meaning: A plugin needs another one that is not installed, so it is not loaded.
    fix: Install the named plugin with jenkins-plugin-cli in your image or in the plugin manager.
    source: jenkinsci/jenkins core/src/main/resources/hudson/Messages.properties @ff9430ee1d
  - match: 'Update required: {plugin} ({name} {version}) to be updated to {needed} or higher'
    class: data-version
    object: '{plugin}'
    meaning: A plugin in the volume is older than another one needs.
    fix: Update the named plugin; once plugins in the volume have been changed manually, newer versions from the image do not replace them.
    source: jenkinsci/jenkins core/src/main/resources/hudson/Messages.properties @ff9430ee1d
    examples:
      match:
        - |
          jenkins-1  | Update required: Git client plugin (git-client 4.6.0) to be updated to 4.7.0 or higher
  - match: 'Jenkins initial setup is required. An admin user has been created and a password generated.'
    role: noise
    meaning: The first start prints the password for the wizard.
  - match: 'Running with Java {} from {}, which is not fully supported. Continuing because {} is set.'
    role: noise
    meaning: You chose to continue with that Java.
