product: jupyter
images: [quay.io/jupyter/base-notebook, quay.io/jupyter/scipy-notebook, jupyter/datascience-notebook]
data:
  - {path: /home/jovyan, note: 'uid: 1000 (NB_UID)'}
rules:
  - match: 'Jupyter Server {} is running at:'
    role: ready
  - match: 'Running as root is not recommended. Use --allow-root to bypass.'
    class: refused-by-policy
    object: 'user: root'
    meaning: The server refuses to run as root.
    fix: Run as the image's own user (NB_UID).
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
  - match: 'the Jupyter server could not be started because no available port could be found.'
    class: port-taken
    object: '8888'
    meaning: All tried ports are in use.
    fix: Stop the other program, or use another port.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
  - match: 'The port {port} is already in use, trying another port.'
    class: listens-elsewhere
    object: '{port}'
    meaning: The server is switching to a port other than the published one.
    fix: Free the port in that network, or set a fixed port and publish it.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
    examples:
      match:
        - |
          jupyter-1  | The port 8888 is already in use, trying another port.
  - match: 'Permission to listen on port {port} denied.'
    class: path-not-permitted
    object: '{port}'
    meaning: A port below 1024 needs root.
    fix: Use port 8888 inside the container.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
    examples:
      match:
        - |
          jupyter-1  | Permission to listen on port 80 denied.
  - match: 'No such file or directory: {path}'
    class: file-missing
    object: '{path}'
    meaning: The start folder is not in the container.
    fix: Mount it or correct the path.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
  - match: 'Use start-notebook.py instead'
    role: noise
    meaning: Old command name; it works.
