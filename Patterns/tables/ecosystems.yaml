# How each language names a missing package, and where a project lists and installs its packages.
#
# missing: templates of errors; {module} is what was imported, {member} what an installed package lacks.
# uninstalled: templates of errors which say that the manifest's packages, or theirs, are not installed.
# separator: it ends the package's part of a module's name.
# namespaces: the first parts that several packages share. With this key, a name of several parts
#   means that its first one is installed.
# manifests: templates of their paths. entries: of their lines, unless they are JSON, TOML or plain lists.
# affixes: the parts that only a package's name has. With this key, case and marks do not count.
# prefixes: the same at its start, also without a mark.
# packages: those whose names cannot be derived from their modules'.
# installers: a Dockerfile without any of these words installs no package. Absent where a run installs them.
# omits-development: texts of a Dockerfile that leave out the packages for development.
# folders: the ends of the paths that hold installed packages. beside: such a folder beside the manifest.
# source: the ending of an own module's file. search-path: the variable that lists its folders.
- name: Python
  missing:
    - "No module named '{module}'"
    - "cannot import name '{member}' from '{module}'{}-packages/"
  separator: '.'
  namespaces: [google, azure, opentelemetry]
  manifests: ['/pyproject.toml$', '/Pipfile$', 'requirements{}.txt$']
  affixes: [python, binary, headless, client, cpu]
  prefixes: [py, django]
  packages:
    PIL: pillow
    cv2: opencv-python
    sklearn: scikit-learn
    bs4: beautifulsoup4
    MySQLdb: mysqlclient
    fitz: pymupdf
    pkg_resources: setuptools
    grpc: grpcio
  installers: [pip, pipenv, pipx, poetry, uv, pdm, hatch, rye, conda, mamba, micromamba, setup]
  omits-development: ['--prod', '--no-dev', '--without dev', '--only main']
  folders: [venv, /site-packages]
  source: .py
  search-path: PYTHONPATH
- name: Node
  missing:
    - "Cannot find module '{module}'"
    - "Cannot find package '{module}'"
    - "The requested module '{module}' does not provide an export named '{member}'"
  separator: /
  manifests: ['/package.json$']
  installers: [npm, yarn, pnpm, bun]
  omits-development: ['--omit=dev', '--prod', '=production']
  folders: [/node_modules]
  beside: node_modules
- name: Ruby
  # The gem of `sinatra/reloader` is not `sinatra`, so a path decides nothing.
  missing: ['cannot load such file -- {module:host} (LoadError)']
  uninstalled:
    - "Could not find gem '{module:host}'{}locally"
    - "Could not find gem '{module:host} ({}locally"
    - 'Could not find {module:host}-{:int}.{} in locally installed gems'
    - 'Could not find {module:host}-{:int}.{} in any of the sources'
  manifests: ['/Gemfile$']
  entries: ["^gem '{name:host}'", '^gem "{name:host}"']
  affixes: [ruby, rb]
  installers: [bundle, bundler]
  folders: [/bundle, /gems]
  source: .rb
  search-path: RUBYLIB
- name: PHP
  # The name of a missing class does not tell its package.
  uninstalled:
    - "Failed opening required '{}vendor/autoload.php'"
    - 'vendor/autoload.php): {}ailed to open stream: No such file'
  manifests: ['/composer.json$']
  installers: [composer]
  folders: [/vendor]
  beside: vendor
- name: Go
  missing: ['no required module provides package {module:path}; to add it']
  manifests: ['/go.mod$']
  entries: ['^module {name:path}$', '^require {name:path} v{:int}.', '^{name:path} v{:int}.']
