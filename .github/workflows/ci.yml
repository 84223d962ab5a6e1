# On every push: the checks of .ci/run. Each night, and on request: .ci/run all.
# macOS has no engine, so there it is the build, the tests and the main command, with the plain manifest that a user gets.
name: ci
on:
  push:
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "17 2 * * *"
permissions:
  contents: read
jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    container:
      # The steps take the engine and their images from Debian. An engine needs the privileges,
      # and a folder that is not on the container's overlay file system.
      image: swift:6.3-bookworm
      options: --privileged --init
      volumes:
        - /var/lib/docker
    steps:
      - run: apt-get update -qq && apt-get install -y -qq python3-pip python3-venv git-restore-mtime curl zstd
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: ./.github/actions/cache-builds
      - run: .ci/run ${{ contains(fromJSON('["schedule", "workflow_dispatch"]'), github.event_name) && 'all' || '' }}
        env:
          # The container is thrown away, so the steps may add Python packages to it.
          PIP_BREAK_SYSTEM_PACKAGES: "1"
  macos:
    runs-on: macos-26
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - name: The newest Xcode, for Swift 6.3
        run: |
          sudo xcode-select --switch "$(printf '%s\n' /Applications/Xcode_*.app | sort -V | tail -1)"
          swift --version
      - name: Programs that the tests and the cache run
        run: brew install xz zstd git-tools
      - uses: ./.github/actions/cache-builds
      - run: swift build
      - name: The main command finds the fault of a sample
        run: |
          status=0; "$(swift build --show-bin-path)/logtriage" samples/postgres-wrong-password || status=$?
          test "$status" = 1
      - run: swift test
