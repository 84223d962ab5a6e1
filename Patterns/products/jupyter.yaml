product: jupyter
images: [quay.io/jupyter/base-notebook, quay.io/jupyter/scipy-notebook, jupyter/datascience-notebook]
ready:
  - 'Jupyter Server {} is running at:'
refuses:
  - says: 'Running as root is not recommended. Use --allow-root to bypass.'
    class: refused-by-policy
    object: 'user: root'
    means: The server refuses to run as root.
    fix: Run as the image's own user (NB_UID).
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
  - says: 'the Jupyter server could not be started because no available port could be found.'
    class: port-taken
    object: '8888'
    means: All tried ports are in use.
    fix: Stop the other program, or use another port.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
  - says: 'The port {port} is already in use, trying another port.'
    class: listens-elsewhere
    object: '{port}'
    means: The server takes another port than the published one.
    fix: Free the port in that network, or fix the port and publish it.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
  - says: 'Permission to listen on port {port} denied.'
    class: path-not-permitted
    object: '{port}'
    means: A port below 1024 needs root.
    fix: Use 8888 inside.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
  - says: 'No such file or directory: {path}'
    class: file-missing
    object: '{path}'
    means: The start folder is not in the container.
    fix: Mount it or correct the path.
    source: jupyter-server/jupyter_server jupyter_server/serverapp.py @9a4d6eea2
harmless:
  - says: 'Use start-notebook.py instead'
    why: Old command name; it works.
data:
  - {path: /home/jovyan, note: 'uid: 1000 (NB_UID)'}
