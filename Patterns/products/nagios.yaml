product: nagios
images: [jasonrivers/nagios, manios/nagios, tronyx/nagios]
ready:
  - 'Successfully launched command file worker with pid'
refuses:
  - says: "Error in configuration file '{file}' - Line {line} ({cause})"
    class: setting-invalid
    object: '{file}'
    means: This line of the configuration is wrong.
    fix: 'Correct line {line} of {file}.'
    source: NagiosEnterprises/nagioscore base/config.c @8d1d276b
  - says:
      - 'There are no hosts defined!'
      - 'There are no services defined!'
    class: setting-missing
    object: define host
    means: The configuration folder is empty or not read.
    fix: Mount the whole etc folder with cfg_file or cfg_dir lines that fit.
    source: NagiosEnterprises/nagioscore base/config.c @8d1d276b
  - says:
      - "Cannot open main configuration file '{file}' for reading!"
      - "Cannot open resource file '{file}' for reading!"
    class: file-missing
    object: '{file}'
    means: The file is not there or may not be read.
    fix: 'Mount it at {file} with read rights.'
    source: NagiosEnterprises/nagioscore base/config.c @8d1d276b
  - says: "Failed to open logfile '{file}' for writing: {cause}"
    class: path-not-permitted
    object: '{file}'
    means: The folder for logs cannot be written.
    fix: Give the mounted folder to the user nagios of the container.
    source: NagiosEnterprises/nagioscore base/nagios.c @8d1d276b
  - says: "Could not open check result queue directory '{path}' for reading."
    class: path-not-permitted
    object: '{path}'
    means: The folder for results is missing or belongs to another user.
    fix: Give the mounted var folder to the user nagios of the container.
    source: NagiosEnterprises/nagioscore base/utils.c @8d1d276b
