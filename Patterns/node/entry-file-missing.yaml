title: 'The file or script that Node.js should run is missing'
severity: error
match:
  - 'Error: Cannot find module ''/{file}'''
  - 'npm ERR! Missing script: "{file}"'
  - 'npm error Missing script: "{file}"'
  - 'no such file or directory, open ''{file}package.json'''
source: 'Node.js'
examples:
  match:
    - 'Error: Cannot find module ''/app/server.js'''
    - 'npm ERR! Missing script: "start"'
    - 'npm error Missing script: "start"'
    - 'npm ERR! enoent ENOENT: no such file or directory, open ''/app/package.json'''
  no-match:
    - 'npm notice New minor version of npm available!'
