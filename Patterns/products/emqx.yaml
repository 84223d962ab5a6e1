product: emqx
images: [emqx/emqx, emqx, emqx/emqx-enterprise]
repository: https://github.com/emqx/emqx
data:
  - {path: /opt/emqx/data}
  - {path: /opt/emqx/log}
rules:
  - match: 'EMQX {} is running now!'
    role: ready
  - match: 'call_hocon_failed:'
    class: setting-invalid
    meaning: The configuration or an EMQX_ variable is refused; the lines above name the key.
    fix: Correct it; two underscores stand for a dot.
    source: emqx/emqx bin/emqx @50e04386
  - match: 'emqx.conf is not found in {path}'
    class: file-missing
    object: emqx.conf
    meaning: An empty folder is mounted over /opt/emqx/etc.
    fix: Mount single files there, or only /opt/emqx/data.
    source: emqx/emqx bin/emqx @50e04386
  - match: 'EMQX_NODE__COOKIE is different from the cookie used by {node}'
    class: wrong-credentials
    object: EMQX_NODE__COOKIE
    meaning: A command uses a different shared secret from the running server.
    fix: Use the same EMQX_NODE__COOKIE on all sides.
    source: emqx/emqx bin/emqx @50e04386
  - match: "Cannot continue with default cookie and EMQX_SECURITY_PROFILE set to '{profile}'."
    class: setting-invalid
    object: EMQX_SECURITY_PROFILE
    meaning: The hardened profile requires a custom secret.
    fix: Set EMQX_NODE__COOKIE.
    source: emqx/emqx bin/emqx @50e04386
  - match: "Invalid node name, should be of format '^[0-9A-Za-z_-]+$'."
    class: setting-invalid
    object: EMQX_NODE__NAME
    meaning: The name of the node is not accepted.
    fix: Use name@host.
    source: emqx/emqx bin/emqx @50e04386
  - match: 'License not found.'
    class: setting-missing
    object: EMQX_LICENSE__KEY
    meaning: The enterprise edition found no key.
    fix: Set EMQX_LICENSE__KEY or take the key out to use the default.
    source: emqx/emqx bin/emqx @50e04386
  - match: '{node} seems to be running, but not responding to pings.'
    class: data-locked
    object: '{node}'
    meaning: The server starts slowly or hangs.
    fix: Wait; give the health check a start_period.
    source: emqx/emqx bin/emqx @50e04386
  - match: 'Failed to start listener {name} on {address}: {cause}'
    class: port-taken
    object: '{address}'
    meaning: One of the ports of EMQX cannot be opened.
    fix: Stop the program that has {address}, or turn that listener off.
    source: emqx/emqx apps/emqx/src/emqx_listeners.erl @50e04386
  - match: 'ulimit -n is {}; 1024 is the recommended minimum.'
    role: noise
    meaning: Raise nofile for many clients.
  - match: 'Default (insecure) Erlang cookie is in use.'
    role: noise
    meaning: Set EMQX_NODE__COOKIE before others can reach the ports.
