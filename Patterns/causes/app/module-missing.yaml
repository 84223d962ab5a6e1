title: 'A module or library is not found'
explanation: >-
  The image does not contain it, or the program does not search the folder that it is in. It may
  have been installed for another interpreter or user.
class: module-missing
general: true
evidence:
  - {finding: python/module-missing, decisive: true}
  - {finding: node/module-missing, decisive: true}
  - {finding: ruby/gem-missing, decisive: true}
  - {finding: shell/library-missing, decisive: true}
  - {finding: php/class-missing, decisive: true}
  - {finding: java/class-missing, counts: 2}
  - {finding: dotnet/assembly-missing, counts: 2}
  - {finding: dotnet/icu-missing, counts: 2}
  - node/native-module
  - {finding: python/user-installation, counts: 0}
  - {finding: container/restart-loop, counts: 0}
requires:
  - python/module-missing
  - node/module-missing
  - ruby/gem-missing
  - shell/library-missing
  - php/class-missing
  - java/class-missing
  - dotnet/assembly-missing
  - dotnet/icu-missing
refuted-by:
  - finding: container/module-in-project
    because: 'the project has the module'
leads-to:
  - docker/dependency-down
  - app/unhandled-error
explains: [a-stopped-service]
next-check:
  command: '{run:ls} -la'
  why: 'this command shows whether the module folder exists'
remedy:
  title: 'Install the missing module or library in the image'
  steps:
    - do: 'Run {service} as the user {found.user}: Python finds the packages in a home folder only for its owner. If it already runs as that user, install the package of {found.module} in the image'
      when: [python/user-installation]
    - do: 'Add {found.module} to the image {pulled-image}. If that image is not your own, use a variant that has it, or build your own image from it'
      unless: [python/user-installation]
      otherwise:
        - do: 'Install the package that provides {found.module} in the image. If it is your own code, correct the import or the search path'
        - do: 'Add the missing module to the image''s dependencies'
    - do: 'Build and start {service}'
      operation: rebuild
source: 'see the sources of its signatures and checks'
