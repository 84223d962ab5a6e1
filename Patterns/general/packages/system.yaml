# apt, dpkg, apk, dnf and yum.
rules:
  - match: 'Unable to locate package {name:word}'
    class: module-missing
    title: apt does not know the package {name}
    meaning: Images come without package lists. The package may also have another name in this release.
    fix: >-
      Run `apt-get update && apt-get install -y {name}` in one RUN step. Check with `apt-cache search` that the
      image's release has a package of that name.
    examples:
      match:
        - 'E: Unable to locate package curl'

  - match: "Package '{name}' has no installation candidate"
    class: module-missing
    title: This release has no package {name}
    meaning: The package was renamed or removed. A tag without a release name moves to each new Debian release.
    fix: >-
      Install the replacement that apt lists above the error, such as netcat-openbsd for netcat or libgl1 for libgl1-mesa-glx.
      Otherwise run `apt-get update` and find it with `apt-cache search`.
    examples:
      match:
        - "E: Package 'netcat' has no installation candidate"

  - match:
      - "Version '{}' for '{name}' was not found"
      - 'breaks: world[{name}='
    class: module-missing
    title: The pinned version of {name} is no longer available
    meaning: Distributions keep only the current version of each package.
    fix: Update or remove the version pin. `apt-cache policy {name}` or `apk policy {name}` shows what is available.
    examples:
      match:
        - "E: Version '7.88.1-10' for 'curl' was not found"

  - match:
      - "The repository '{}' does not have a Release file"
      - 'no longer has a Release file'
      - 'Failed to fetch {}/dists/{}404'
    class: module-missing
    title: A package repository does not serve this release
    meaning: The base image's release has reached its end of life, or an added repository does not support it.
    fix: >-
      Use a newer base image of a supported release, or correct the added repository. Retired releases remain at
      archive.debian.org and old-releases.ubuntu.com, without security updates.
    examples:
      match:
        - "E: The repository 'http://deb.debian.org/debian buster Release' does not have a Release file."

  - match: 'Failed to fetch {}.deb {}404'
    class: module-missing
    title: apt's package lists are out of date
    meaning: The lists come from a cached layer, and name files that the mirror has replaced.
    fix: Put `apt-get update && apt-get install` in the same RUN step, or build once with --no-cache.
    examples:
      match:
        - 'E: Failed to fetch http://deb.debian.org/debian/pool/main/c/curl/curl_7.88_amd64.deb  404  Not Found'

  - match:
      - "Temporary failure resolving '{}'"
      - "Failed to fetch {}Could not resolve '"
      - 'alpine{}temporary error (try again later)'
      - 'alpine{}DNS lookup error'
      - 'alpine{}DNS: transient error'
    class: name-not-resolved
    title: The package manager cannot resolve its mirror
    meaning: >-
      DNS does not work inside containers, often because of a VPN or a firewall. Later errors about unknown packages follow
      from this.
    fix: >-
      Set a reachable DNS server under "dns" in /etc/docker/daemon.json, and restart Docker. Behind a proxy, pass http_proxy
      and https_proxy as build arguments.
    examples:
      match:
        - "W: Failed to fetch http://deb.debian.org/debian/dists/bookworm/InRelease  Temporary failure resolving 'deb.debian.org'"

  - match:
      - 'the public key is not available: NO_PUBKEY'
      - 'signatures were invalid: EXPKEYSIG'
      - 'signatures were invalid: KEYEXPIRED'
      - 'Missing key {:hex}, which is needed to verify signature'
    class: tls
    title: apt lacks a valid signing key for a repository
    meaning: The publisher has replaced the key, or it was never installed.
    fix: >-
      Download the publisher's current signing key to /etc/apt/keyrings, and name it with signed-by in the source. For the
      distribution's own repository, update the base image with `docker build --pull`.
    examples:
      match:
        - "W: GPG error: https://packages.example.com stable InRelease: The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 467B942D3A79BD29"

  - match: 'At least one invalid signature was encountered'
    class: disk-full
    title: apt cannot verify the package lists
    meaning: Most often Docker's disk is full, so the lists are saved incompletely.
    check: >-
      Check the disk space with `docker system df`, and free some with `docker builder prune`. If there is enough, upgrade
      Docker and libseccomp on the host.
    examples:
      match:
        - 'W: GPG error: http://deb.debian.org/debian bookworm InRelease: At least one invalid signature was encountered.'

  - match: "You don't have enough free space in"
    class: disk-full
    title: Docker's disk has no room for the packages
    meaning: Builds use the disk that holds Docker's images and build cache.
    fix: Free space with `docker builder prune` and `docker image prune`, or raise the disk limit of Docker Desktop.
    examples:
      match:
        - "E: You don't have enough free space in /var/cache/apt/archives/."

  - match: 'Release file for {} is not valid yet'
    class: clock
    title: The clock of Docker's host is behind
    meaning: The clock of a virtual machine can fall behind while the computer sleeps.
    fix: Synchronize the host's clock. With Docker Desktop or WSL, restart it.
    examples:
      match:
        - 'E: Release file for http://deb.debian.org/debian/dists/bookworm/InRelease is not valid yet (invalid for another 5h 3min 2s).'

  - match: 'Release file for {} is expired'
    class: clock
    title: A repository's package list has expired
    meaning: The mirror is no longer updated, or the host's clock is ahead.
    check: Check `date -u`. If the time is right, use a current mirror or a base image of a supported release.
    examples:
      match:
        - 'E: Release file for http://deb.debian.org/debian/dists/jessie/InRelease is expired (invalid since 90d).'

  - match:
      - 'Hash Sum mismatch'
      - 'Mirror sync in progress?'
    class: data-damaged
    title: A download of apt does not match its checksum
    meaning: The mirror is being updated, or a proxy serves stale files.
    fix: Build again with --no-cache. If it keeps failing, use another mirror or an https address.
    examples:
      match:
        - 'E: Failed to fetch http://deb.debian.org/debian/pool/main/g/git.deb  Hash Sum mismatch'

  - match:
      - 'continue? [Y/n] Abort.'
      - 'Is this ok [y/{}Operation aborted'
      - 'Is this ok [y/{}Exiting on user command'
    class: setting-missing
    title: The package manager waits for a confirmation
    meaning: Nobody can answer a prompt during a build.
    fix: Add -y to the command, as in `apt-get install -y`.
    examples:
      match:
        - 'Do you want to continue? [Y/n] Abort.'

  - match: 'Please select the geographic area in which you live'
    class: setting-missing
    title: The package tzdata waits for an answer
    meaning: Nobody can answer a prompt during a build.
    fix: Put DEBIAN_FRONTEND=noninteractive before `apt-get install`, and set the time zone with TZ.
    examples:
      match:
        - 'Please select the geographic area in which you live. Subsequent configuration'

  - match:
      - 'List directory /var/lib/apt/lists/partial is missing. - Acquire (13'
      - 'Could not open lock file /var/lib/{}(13: Permission denied)'
      - 'Unable to lock database: Permission denied'
      - 'ERROR: Unable to open log: Permission denied'
      - 'This command has to be run with superuser privileges'
    class: path-not-permitted
    title: Installing system packages needs root
    meaning: The Dockerfile or its base image has switched to an unprivileged user.
    fix: Put `USER root` before this step in the Dockerfile, and switch back to the previous user after it.
    examples:
      match:
        - 'E: List directory /var/lib/apt/lists/partial is missing. - Acquire (13: Permission denied)'

  - match: 'Could not get lock /var/'
    class: data-locked
    title: Another apt process holds the lock
    meaning: Two installations run at once, for example in parallel builds that share a cache mount.
    fix: Add sharing=locked to the cache mount, or wait until the other installation ends.
    examples:
      match:
        - 'E: Could not get lock /var/cache/apt/archives/lock. It is held by process 0'

  - match:
      - 'Unable to correct problems, you have held broken packages'
      - 'The following packages have unmet dependencies'
    class: module-missing
    title: apt cannot satisfy the dependencies of a package
    meaning: A package or an added repository is for another release or architecture than the base image.
    fix: Use the repository for the release in /etc/os-release, and remove version pins that conflict.
    examples:
      match:
        - 'E: Unable to correct problems, you have held broken packages.'

  - match: 'dpkg: dependency problems prevent configuration of'
    class: module-missing
    title: dpkg does not install dependencies
    meaning: The package needs others that are missing or failed to install.
    fix: >-
      Install a downloaded package with `apt-get update && apt-get install -y ./FILE.deb`. If another package failed earlier
      in the output, correct that first.
    examples:
      match:
        - 'dpkg: dependency problems prevent configuration of google-chrome-stable:'

  - match: 'package architecture ({}) does not match system ({})'
    class: wrong-platform
    title: The package is for another architecture
    meaning: The Dockerfile downloads a package for one fixed processor type.
    fix: Choose the download with the build argument TARGETARCH, or build with the matching --platform.
    examples:
      match:
        - 'package architecture (amd64) does not match system (arm64)'

  - match:
      - ': apt-key: not found'
      - 'apt-key: command not found'
      - 'gnupg, gnupg2 and gnupg1 do not seem to be installed'
    class: start-command-broken
    title: apt-key is not usable in this image
    meaning: apt-key needs gnupg, and current releases have removed it.
    fix: Save the key as /etc/apt/keyrings/NAME.asc, and name that file with signed-by in the repository's entry.
    examples:
      match:
        - '/bin/sh: 1: apt-key: not found'

  - match: 'Problem executing scripts APT::Update::Post-Invoke'
    class: kernel-setting
    title: Docker is too old for this base image
    meaning: Old engines block the system call clone3, which current distributions use.
    fix: Upgrade Docker Engine to 20.10.10 or later, together with runc and libseccomp.
    examples:
      match:
        - "E: Problem executing scripts APT::Update::Post-Invoke 'rm -f /var/cache/apt/archives/*.deb || true'"

  - match: "error creating symbolic link '/usr/share/man/{folder}/"
    class: file-missing
    title: A package needs the folder for manual pages
    meaning: Slim images omit that folder.
    fix: Run `mkdir -p /usr/share/man/{folder}` before the installation.
    examples:
      match:
        - "update-alternatives: error: error creating symbolic link '/usr/share/man/man1/java.1.gz.dpkg-tmp': No such file or directory"

  - match: '{name:word} (no such package):'
    class: module-missing
    title: Alpine has no package {name}
    meaning: Alpine names many packages differently, such as python3, py3-pip and build-base.
    fix: Find the name for this release with `apk search` or at pkgs.alpinelinux.org, and install it with `apk add --no-cache`.
    examples:
      match:
        - 'python (no such package):'

  - match: ': UNTRUSTED signature'
    class: tls
    title: apk does not trust the repository's key
    meaning: The repository belongs to a newer release than the base image, or to a third party.
    fix: Use a current Alpine image with its own repositories, or put the publisher's key in /etc/apk/keys.
    examples:
      match:
        - 'ERROR: https://dl-cdn.alpinelinux.org/alpine/edge/main: UNTRUSTED signature'

  - match:
      - 'Could not resolve host: mirrorlist.centos.org'
      - 'Cannot prepare internal mirrorlist: No URLs in mirrorlist'
      - 'Cannot find a valid baseurl for repo: base'
    class: module-missing
    title: The mirrors of CentOS Linux are shut down
    meaning: CentOS 7 and 8 have reached their end of life.
    fix: >-
      Use a supported base image, such as almalinux or rockylinux. The old packages remain at vault.centos.org, without
      security updates.
    examples:
      match:
        - 'Could not resolve host: mirrorlist.centos.org; Unknown error'

  - match: 'Error: Unable to find a match: {name}'
    class: module-missing
    title: dnf does not know the package {name}
    meaning: The package has another name, or is in a repository that is not enabled.
    fix: Look it up with `dnf search {name}`. Many packages need epel-release or the CRB repository first.
    examples:
      match:
        - 'Error: Unable to find a match: htop'

  - match: 'package curl-minimal{} conflicts with curl'
    class: module-missing
    title: curl conflicts with the installed curl-minimal
    meaning: The image already has the command curl in a smaller package.
    fix: Remove curl from the package list, or add --allowerasing to replace the smaller package.
    examples:
      match:
        - '- package curl-minimal-8.5.0 from @System conflicts with curl provided by curl-8.5.0'

  - match:
      - 'There were unauthenticated packages and -y was used without'
      - 'There are problems and -y was used without'
    class: tls
    title: apt cannot authenticate the packages
    meaning: The repository's signing key is missing or has expired, as in images of retired releases.
    fix: Use a current base image, or install the publisher's current signing key.
    examples:
      match:
        - 'There were unauthenticated packages and -y was used without --allow-unauthenticated'
