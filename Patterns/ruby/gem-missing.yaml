title: 'A required Ruby gem or file is missing'
severity: error
match:
  - 'Could not find {module:word} in locally installed gems'
  - 'Could not find gem ''{module}'''
  - 'cannot load such file -- {module:path}'
source: 'Ruby and its gems'
examples:
  match:
    - 'Could not find pg-1.5.4 in locally installed gems (Bundler::GemNotFound)'
    - 'Could not find gem ''pg'' in locally installed gems.'
    - 'cannot load such file -- pg (LoadError)'
  no-match:
    - '=> Booting Puma'
