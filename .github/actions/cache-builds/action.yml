name: Cache the builds
description: Restores the newest builds of this toolchain. Needs git-restore-mtime and the whole history.
runs:
  using: composite
  steps:
    # Swift compiles a file again when its time changes, and a checkout gives every file a new one.
    - id: prepare
      shell: bash
      run: |
        git config --global --add safe.directory "$PWD"
        git restore-mtime --quiet
        echo "toolchain=$(swift --version 2>&1 | cksum | cut -d' ' -f1)" >> "$GITHUB_OUTPUT"
    - uses: actions/cache@v4
      with:
        path: |
          .build/ci
          .build/out
          .build/swiftbuild
          .build/*-linux-gnu
          .build/*-apple-macosx
          .build/plugins
          .build/build.db
        key: build-${{ steps.prepare.outputs.toolchain }}-${{ github.sha }}
        restore-keys: build-${{ steps.prepare.outputs.toolchain }}-
