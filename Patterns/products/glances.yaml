product: glances
images: [nicolargo/glances, joweisberg/glances]
repository: https://github.com/nicolargo/glances
rules:
  - role: ready
    match:
      - 'Glances Web User Interface started on'
      - 'Glances RESTful API Server started on'
      - 'Glances XML-RPC server is running on'
  - match: 'Error: Can not ran Glances Web server ({cause})'
    class: setting-invalid
    meaning: The web server cannot be set up; the port is not bound yet at this point.
    fix: Correct what the line names in GLANCES_OPT or glances.conf.
    source: nicolargo/glances glances/outputs/glances_restful_api.py @92156d06
  - match: 'Uvicorn import error. Glances cannot start in web server mode.'
    class: module-missing
    object: uvicorn
    meaning: The image has no web server.
    fix: Use an official image; both the minimal and the -full tags have the web server.
    source: nicolargo/glances glances/outputs/glances_restful_api.py @92156d06
  - match: 'FastAPI import error: {cause}'
    class: module-missing
    object: fastapi
    meaning: The image has no web interface.
    fix: Use an official image; both the minimal and the -full tags have the web server.
    source: nicolargo/glances glances/outputs/glances_restful_api.py @92156d06
  - match: 'Server and Web server modes should not be used together'
    class: setting-invalid
    object: GLANCES_OPT
    meaning: '-s and -w are mutually exclusive.'
    fix: Keep -w for the browser.
    source: nicolargo/glances glances/main.py @92156d06
  - match: 'Glances web server is running without'
    role: noise
    meaning: A security notice; the service still runs.
