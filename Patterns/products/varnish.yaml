product: varnish
images: [varnish, varnish/varnish, ghcr.io/varnish/varnish, wodby/varnish]
repository: https://github.com/varnishcache/varnish-cache
rules:
  - match: 'Child launched OK'
    role: ready
  - match: 'could not be resolved to an IP address:'
    class: name-not-resolved
    object: default.vcl
    meaning: The backend's host name in the VCL cannot be resolved when Varnish starts.
    fix: Use the backend's service name, and start the backend first with depends_on.
    source: varnishcache/varnish-cache lib/libvcc @27d2ce15
    examples:
      match:
        - |
          varnish-1  | Backend host '"app"' could not be resolved to an IP address: Name or service not known
          varnish-1 exited with code 1
  - match: "Cannot read -f file '{file}'"
    class: file-missing
    object: '{file}'
    meaning: The VCL is not in the container.
    fix: 'Mount it at {file}.'
    source: varnishcache/varnish-cache bin/varnishd/mgt/mgt_main.c @27d2ce15
  - match: "Could not delete 'vcl_boot."
    role: noise
    meaning: Varnish cleans up after a VCL that did not compile; the reason follows.
  - match: 'VCL compilation failed'
    class: setting-invalid
    object: default.vcl
    meaning: The VCL has an error; the lines above point at it.
    fix: Correct it; the first line must be vcl 4.1;.
    source: varnishcache/varnish-cache bin/varnishd/mgt/mgt_vcc.c @27d2ce15
  - match: 'Could not get socket {address}: {cause}'
    class: port-taken
    object: '{address}'
    meaning: 'Varnish cannot listen on that address. The port is in use, or it is below 1024 and Varnish has no permission to bind it.'
    fix: Use a free port, and publish it as 80 on the host.
    source: varnishcache/varnish-cache bin/varnishd/acceptor/mgt_acceptor_tcp.c @27d2ce15
  - match: "Neither -b nor -f given. (use -f '' to override)"
    class: setting-missing
    object: VARNISH_BACKEND_HOST
    meaning: No backend is given.
    fix: Mount a default.vcl or set VARNISH_BACKEND_HOST.
    source: varnishcache/varnish-cache bin/varnishd/mgt/mgt_main.c @27d2ce15
  - match: 'Only one of -b or -f can be specified'
    class: setting-invalid
    object: command
    meaning: Backend and VCL are both given in the command.
    fix: Keep one of the two.
    source: varnishcache/varnish-cache bin/varnishd/mgt/mgt_main.c @27d2ce15
