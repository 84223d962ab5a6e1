# On every push: the checks of .ci/run. The container is privileged so that an engine can start in it.
# macOS has no engine, so there it is the build, the tests and the main command.
name: ci
on: [push, pull_request]
permissions:
  contents: read
jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: swift:6.3
      options: --privileged
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update -qq && apt-get install -y -qq python3 python3-venv python3-yaml python3-jsonschema curl
      - run: .ci/run
  macos:
    runs-on: macos-26
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - name: The newest Xcode, for Swift 6.3
        run: |
          sudo xcode-select --switch "$(printf '%s\n' /Applications/Xcode_*.app | sort -V | tail -1)"
          swift --version
      - name: Programs that the tests run
        run: brew install xz zstd
      - run: swift build
      - name: The main command finds the fault of a sample
        run: |
          status=0; .build/debug/logtriage samples/postgres-wrong-password || status=$?
          test "$status" = 1
      - run: swift test
