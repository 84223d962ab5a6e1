title: 'A native module was built for another platform or Node.js'
severity: error
match:
  - 'invalid ELF header'
  - 'was compiled against a different Node.js version'
source: 'Node.js'
examples:
  match:
    - 'Error: /app/node_modules/bcrypt/lib/bcrypt.node: invalid ELF header'
    - 'The module was compiled against a different Node.js version using'
  no-match:
    - 'npm notice New minor version of npm available!'
