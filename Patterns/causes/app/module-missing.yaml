title: 'The image lacks a module or library'
explanation: >-
  The build did not install it, or installed it for another interpreter. A system library may be
  missing from the base image.
prior: normal
class: module-missing
evidence:
  - finding: python/module-missing
    strength: sometimes
    decisive: true
  - finding: node/module-missing
    strength: sometimes
    decisive: true
  - finding: ruby/gem-missing
    strength: sometimes
    decisive: true
  - finding: shell/library-missing
    strength: sometimes
    decisive: true
  - finding: php/class-missing
    strength: sometimes
    decisive: true
  - finding: java/class-missing
    strength: sometimes
    leak: specific
  - finding: dotnet/assembly-missing
    strength: sometimes
    leak: specific
  - finding: dotnet/icu-missing
    strength: sometimes
    leak: specific
  - finding: node/native-module
    strength: sometimes
  - finding: container/restart-loop
    strength: sometimes
    leak: common
requires:
  - python/module-missing
  - node/module-missing
  - ruby/gem-missing
  - shell/library-missing
  - php/class-missing
  - java/class-missing
  - dotnet/assembly-missing
  - dotnet/icu-missing
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{run:ls} -la'
  why: 'shows whether the module folder exists'
remedy:
  title: 'Install the module in the image'
  steps:
    - do: 'Use a variant of {pulled-image} that has {found.module}, or add it in an image that you build from this one'
      otherwise:
        - do: 'Add {found.module} to the image''s dependencies'
        - do: 'Add the missing module to the image''s dependencies'
    - do: 'Build and start {service}'
      operation: rebuild
source: 'see the sources of its signatures and checks'
