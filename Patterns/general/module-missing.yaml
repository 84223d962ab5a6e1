class: module-missing
title: A module or library is missing
rules:
  - class: module-missing
    match:
      - '{name} package is required'
      - 'requires the {name} package'
      - 'executable {name} not found'
      - 'You need to install {name}'
      - 'ImportError: libGL.so.1: cannot open shared object file: No such file or directory'
      - '{}: error while loading shared libraries: {lib}: cannot open shared object file: No such file or directory'
      - 'Error loading shared library {lib}: {cause} (needed by {path})'
      - '{}: symbol lookup error: {path}: undefined symbol: {symbol}'
      - 'Root composer.json requires PHP extension {ext} * but it is missing from your system.'
      - 'cannot load such file -- {name} (LoadError)'
      - 'Could not load file or assembly ''{name}, Version={}'''
      - 'dlopen() "{path}" failed ({cause})'
      - 'Failed to enable ''{name}'' extension'
      - 'Library not loaded: {name}'
      - 'module ''{name}'' not found'
      - 'there is no package called'
      - 'Module not installed'
      - 'The module {name} was not found'
      - 'Can''t locate {file} in @INC'
      - '[ERR_MODULE_NOT_FOUND]'
  - role: hint
    class: module-missing
    match:
      - no module named
      - modulenotfound
      - cannot find module
      - 'can''t find module'
      - cannot find package
      - importerror
      - cannot import name
      - cannot load such file
      - classnotfound
      - noclassdeffound
      - class not found
      - shared object
      - shared library
      - shared librar
      - undefined symbol
      - undefined function
      - undefined method
      - symbol not found
      - driver not found
      - no suitable driver
      - no driver
      - plugin not found
      - plugin is not
      - unknown plugin
      - extension is not
      - extension not found
      - missing extension
      - php extension
      - required extension
      - unable to load dynamic library
      - package not found
      - gem not found
      - could not find gem
      - dependency not found
      - module not found
      - unsatisfiedlink
      - not installed
      - is not installed
      - must be installed
      - library not found
      - is not available
      - control file
      - 'please install'
      - 'pip install'
      - 'missing dependenc'
      - 'missing module'
      - 'failed to load plugin'
      - 'unable to load plugin'
      - 'could not load plugin'
      - 'failed to load module'
      - 'unknown module'
      - 'not found in path'
      - 'loaderror'
      - 'is not registered'
  - match: 'LaTeX Error: File `{name}.sty'' not found'
    class: module-missing
    title: The LaTeX package {name} is not installed
    fix: >-
      Install the package that has {name}.sty in the image; its name may differ. `tlmgr search --global --file
      /{name}.sty` finds it in TeX Live, and `apt-file search /{name}.sty` on Debian.
    examples:
      match:
        - "! LaTeX Error: File `siunitx.sty' not found."
      no-match:
        - "! LaTeX Error: File `chapter2.tex' not found."
