# On every push: the checks of .ci/run. The container is privileged so that an engine can start in it.
name: ci
on: [push, pull_request]
permissions:
  contents: read
jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container:
      image: swift:6.3
      options: --privileged
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update -qq && apt-get install -y -qq python3 python3-yaml python3-jsonschema curl
      - run: .ci/run
