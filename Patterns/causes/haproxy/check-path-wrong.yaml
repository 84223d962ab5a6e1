title: "HAProxy's health check requests a path that does not exist"
explanation: >-
  The servers answer the check with an error (404), so HAProxy marks them DOWN and answers 503
  to clients, although the services work.
prior: normal
class: setting-invalid
applies-to: haproxy
evidence:
  - finding: haproxy/check-wrong-answer
    strength: always
    decisive: true
  - finding: haproxy/no-server
    strength: usually
    leak: uncommon
  - finding: haproxy/request-without-server
    strength: sometimes
requires:
  - haproxy/check-wrong-answer
leads-to:
  - docker/dependency-down
explains: [a-stopped-service]
next-check:
  command: '{haproxy.exec} grep -n -E "httpchk|http-check" /usr/local/etc/haproxy/haproxy.cfg'
  why: 'shows the path that the check requests'
remedy:
  title: 'Stop asking for the missing path'
  steps:
    - do: 'In the failing backend, turn the HTTP check into comments'
      why: >-
        HAProxy then only checks that a server accepts connections. Put the lines back when you know
        a path that the servers answer with 200
      command: |-
        server={found.server}
        find . -name 'haproxy*.cfg' | while read -r file; do
          cp "$file" "$file.bak" && awk -v backend="${server%%/*}" '
            $1 ~ /^(global|defaults|frontend|backend|listen)$/ { mine = ($2 == backend) }
            mine && /^[ \t]*(option[ \t]+httpchk|http-check)/ { $0 = "#" $0 }
            { print }' "$file.bak" > "$file"
          diff "$file.bak" "$file" && echo "$file: nothing changed. Look for the check in the defaults section"
        done
    - do: 'Restart HAProxy to load the change'
      command: '{haproxy.restart}'
      check: '{haproxy.logs}'
      expect: 'no server is DOWN'
source: 'see the sources of its signatures and checks'
