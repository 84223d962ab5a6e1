product: emqx
images: [emqx/emqx, emqx, emqx/emqx-enterprise]
ready:
  - 'EMQX {} is running now!'
refuses:
  - says: 'call_hocon_failed:'
    class: setting-invalid
    means: The configuration or an EMQX_ variable is refused; the lines above name the key.
    fix: Correct it; two underscores stand for a dot.
    source: emqx/emqx bin/emqx @50e04386
  - says: 'emqx.conf is not found in {path}'
    class: file-missing
    object: emqx.conf
    means: An empty folder is mounted over /opt/emqx/etc.
    fix: Mount single files there, or only /opt/emqx/data.
    source: emqx/emqx bin/emqx @50e04386
  - says: 'EMQX_NODE__COOKIE is different from the cookie used by {node}'
    class: wrong-credentials
    object: EMQX_NODE__COOKIE
    means: A command uses another shared secret than the running server.
    fix: Use the same EMQX_NODE__COOKIE on all sides.
    source: emqx/emqx bin/emqx @50e04386
  - says: "Cannot continue with default cookie and EMQX_SECURITY_PROFILE set to '{profile}'."
    class: setting-invalid
    object: EMQX_SECURITY_PROFILE
    means: The hardened profile wants an own secret.
    fix: Set EMQX_NODE__COOKIE.
    source: emqx/emqx bin/emqx @50e04386
  - says: "Invalid node name, should be of format '^[0-9A-Za-z_-]+$'."
    class: setting-invalid
    object: EMQX_NODE__NAME
    means: The name of the node is not accepted.
    fix: Use name@host.
    source: emqx/emqx bin/emqx @50e04386
  - says: 'License not found.'
    class: setting-missing
    object: EMQX_LICENSE__KEY
    means: The enterprise edition found no key.
    fix: Set EMQX_LICENSE__KEY or take the key out to use the default.
    source: emqx/emqx bin/emqx @50e04386
  - says: '{node} seems to be running, but not responding to pings.'
    class: data-locked
    object: '{node}'
    means: The server starts slowly or hangs.
    fix: Wait; give the health check a start_period.
    source: emqx/emqx bin/emqx @50e04386
  - says: 'Failed to start listener {name} on {address}: {cause}'
    class: port-taken
    object: '{address}'
    means: One of the ports of EMQX cannot be opened.
    fix: Stop the program that has {address}, or turn that listener off.
    source: emqx/emqx apps/emqx/src/emqx_listeners.erl @50e04386
harmless:
  - says: 'ulimit -n is {}; 1024 is the recommended minimum.'
    why: Raise nofile for many clients.
  - says: 'Default (insecure) Erlang cookie is in use.'
    why: Set EMQX_NODE__COOKIE before others can reach the ports.
data:
  - {path: /opt/emqx/data}
  - {path: /opt/emqx/log}
