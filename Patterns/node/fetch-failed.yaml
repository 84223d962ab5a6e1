title: 'A fetch request failed in Node.js'
severity: neutral
match:
  - 'TypeError: fetch failed'
source: 'Node.js'
examples:
  match:
    - 'TypeError: fetch failed'
  no-match:
    - 'npm notice New minor version of npm available!'
