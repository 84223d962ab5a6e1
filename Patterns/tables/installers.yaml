# How builds report the packages that they install, and where an image lists them.
#
# programs: a Dockerfile with one of these words installs such packages. verbs: the packages follow one of these.
# language: its row in ecosystems.yaml; absent for the packages of the system.
# folds-names: case and the marks `_`, `.` and `-` do not count. version-ends: what follows this mark is no part of a version.
# reports: the lines of a build with one package. lists: those with several words NAME-VERSION.
# needs: the lines that say which package, the user, needs another.
# paths: where an image lists them. {prefix} is the folder above an entry of PATH; {Python} is the series of that runtime.
# member: the path is a folder, and each package has a file with this ending two levels below it.
# fields: the list has paragraphs of `KEY: VALUE`; these are the keys of the name, the version and the needed packages.
# json: the list is JSON with `packages`; this is the key of the needed packages.
# entries, entry-needs: the list has these lines; a needed package belongs to the entry above it.
# code: in the path of a frame, the package follows this. pin: a package with its version, in a command.
# sections: those of a JSON manifest that install packages.
# locks: with one of these in the build, an edit of the manifest alone pins nothing.
# migrating: packages whose new versions may change stored data, also in another service.
- name: pip
  language: Python
  programs: [pip, pip3, uv, poetry, pipenv, pdm]
  verbs: [install]
  folds-names: true
  lists: ['^Successfully installed {packages:rest}']
  reports:
    - '^Requirement already satisfied: {name:word} in {} ({version:word})$'
    - '^+ {name:host}=={version:word}'
    - '^- Installing {name:host} ({version:word})'
    - '^• Installing {name:host} ({version:word})'
    - '^- Updating {name:host} ({} -> {version:word})'
    - '^- Downgrading {name:host} ({} -> {version:word})'
  needs: ['^Collecting {name:word} (from {user:word}']
  paths: ['{workdir}/.venv/lib/python{Python}/site-packages', '{prefix}/lib/python{Python}/site-packages']
  member: .dist-info/METADATA
  fields: [Name, Version, Requires-Dist]
  code: [/site-packages/, /dist-packages/]
  pin: '{name}=={version}'
  locks: [uv.lock, poetry.lock, Pipfile.lock, pdm.lock]
  migrating: [django, wagtail, apache-airflow, apache-superset, mlflow]
- name: npm
  language: Node
  programs: [npm]
  verbs: [install, i]
  paths: ['{workdir}/node_modules/.package-lock.json']
  json: dependencies
  sections: [dependencies, devDependencies, optionalDependencies, overrides]
  code: [/node_modules/]
  pin: '{name}@{version}'
  locks: [package-lock.json, npm-shrinkwrap.json]
  migrating: ['@strapi/strapi', directus, n8n, ghost]
- name: composer
  language: PHP
  programs: [composer]
  verbs: [require]
  reports:
    - '^- Installing {name:path} ({version:word})'
    - '^- Upgrading {name:path} ({} => {version:word})'
    - '^- Downgrading {name:path} ({} => {version:word})'
  paths: ['{workdir}/vendor/composer/installed.json']
  json: require
  sections: [require, require-dev]
  code: [/vendor/]
  pin: '{name}:{version}'
  locks: [composer.lock]
  migrating: [drupal/core, typo3/cms-core, craftcms/cms]
- name: bundler
  language: Ruby
  programs: [bundle, bundler, gem]
  version-ends: '-'
  lists: ['^Successfully installed {packages:rest}']
  reports: ['^Installing {name:host} {version:word}', '^Using {name:host} {version:word}']
  paths: ['{workdir}/Gemfile.lock']
  entries: ['^    {name:host} ({version:word})$']
  entry-needs: ['^      {name:host}']
  code: [/gems/]
  locks: [Gemfile.lock]
- name: apt
  programs: [apt-get, apt]
  verbs: [install]
  reports: ['^Setting up {name:word} ({version:word}) ...']
  paths: [/var/lib/dpkg/status]
  fields: [Package, Version, Depends]
  pin: '{name}={version}'
- name: apk
  programs: [apk]
  verbs: [add]
  reports:
    - '^({}) Installing {name:word} ({version:word})'
    - '^({}) Upgrading {name:word} ({} -> {version:word})'
  paths: [/lib/apk/db/installed]
  fields: [P, V, D]
  pin: '{name}={version}'

# The runtimes of base images. variable: it has the version. series: how many of its numbers a breaking release changes.
# base: its name in base-images.yaml. shown: how the output of a failed build shows its series.
- {runtime: Python, variable: PYTHON_VERSION, series: 2, base: python, shown: ['/usr/local/lib/python{version:float}/']}
- {runtime: Node.js, variable: NODE_VERSION, series: 1, base: node, shown: ['Node.js v{version:word}', 'node@{version:word} ']}
- {runtime: Ruby, variable: RUBY_VERSION, series: 2, base: ruby, shown: ['/usr/local/lib/ruby/{version:float}.0/']}
- {runtime: PHP, variable: PHP_VERSION, series: 2, base: php, shown: ['your php version ({version:word})']}
- {runtime: Java, variable: JAVA_VERSION, series: 1, base: java}
- {runtime: Go, variable: GOLANG_VERSION, series: 2, base: go}
- {runtime: .NET, variable: DOTNET_VERSION, series: 1, base: dotnet}

# The variables with the version of an image's program, where the image's name does not give the variable's.
- {version-variable: PG_VERSION, images: [postgres, postgis, pgvector, timescaledb]}
