product: varnish
images: [varnish, varnish/varnish, ghcr.io/varnish/varnish, wodby/varnish]
rules:
  - match: 'Child launched OK'
    role: ready
  - match: 'could not be resolved to an IP address:'
    class: name-not-resolved
    object: default.vcl
    meaning: The name of the backend in the VCL is not known when Varnish starts.
    fix: Write the service name of the backend, and start it before with depends_on.
    source: varnishcache/varnish-cache lib/libvcc @27d2ce15
  - match: "Cannot read -f file '{file}'"
    class: file-missing
    object: '{file}'
    meaning: The VCL is not in the container.
    fix: 'Mount it at {file}.'
    source: varnishcache/varnish-cache bin/varnishd/mgt/mgt_main.c @27d2ce15
  - match: 'VCL compilation failed'
    class: setting-invalid
    object: default.vcl
    meaning: The VCL has an error; the lines above point at it.
    fix: Correct it; the first line must be vcl 4.1;.
    source: varnishcache/varnish-cache bin/varnishd/mgt/mgt_vcc.c @27d2ce15
  - match: 'Could not get socket {address}: {cause}'
    class: port-taken
    object: '{address}'
    meaning: 'It cannot listen there: the port is in use, or below 1024 without the right.'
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
