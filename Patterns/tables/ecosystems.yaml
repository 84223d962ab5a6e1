# Where a project of each language lists and installs its packages.
#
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
# resolve: the command that pins all versions as they were on a date.
# source: the ending of an own module's file. search-path: the variable that lists its folders.
- name: Python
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
    yaml: PyYAML
    jwt: PyJWT
    dotenv: python-dotenv
    jose: python-jose
    dateutil: python-dateutil
    decouple: python-decouple
    multipart: python-multipart
    psycopg2: psycopg2-binary
    environ: django-environ
    corsheaders: django-cors-headers
    rest_framework: djangorestframework
  installers: [pip, pipenv, pipx, poetry, uv, pdm, hatch, rye, conda, mamba, micromamba, setup]
  omits-development: ['--prod', '--no-dev', '--without dev', '--only main']
  folders: [venv, /site-packages]
  resolve: [uv, pip, compile, '{manifest}', '--exclude-newer={date}', '--python-version={runtime}', --quiet, -o, '{manifest}']
  source: .py
  search-path: PYTHONPATH
- name: Node
  separator: /
  manifests: ['/package.json$']
  installers: [npm, yarn, pnpm, bun]
  omits-development: ['--omit=dev', '--prod', '=production']
  folders: [/node_modules]
  beside: node_modules
  resolve: [npm, install, --package-lock-only, '--before={date}']
- name: Ruby
  manifests: ['/Gemfile$']
  entries: ["^gem '{name:host}'", '^gem "{name:host}"']
  affixes: [ruby, rb]
  installers: [bundle, bundler]
  folders: [/bundle, /gems]
  source: .rb
  search-path: RUBYLIB
- name: PHP
  manifests: ['/composer.json$']
  installers: [composer]
  folders: [/vendor]
  beside: vendor
- name: Go
  manifests: ['/go.mod$']
  entries: ['^module {name:path}$', '^require {name:path} v{:int}.', '^{name:path} v{:int}.']
