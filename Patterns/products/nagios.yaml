product: nagios
images: [jasonrivers/nagios, manios/nagios, tronyx/nagios]
repository: https://github.com/NagiosEnterprises/nagioscore
rules:
  - match: 'Successfully launched command file worker with pid'
    role: ready
  - match: "Error in configuration file '{file}' - Line {line} ({cause})"
    class: setting-invalid
    object: '{file}'
    meaning: This line of the configuration is wrong.
    fix: 'Correct line {line} of {file}.'
    source: NagiosEnterprises/nagioscore base/config.c @8d1d276b
  - class: setting-missing
    match:
      - 'There are no hosts defined!'
      - 'There are no services defined!'
    object: define host
    meaning: The configuration folder is empty or not read.
    fix: Mount the whole etc folder with cfg_file or cfg_dir lines that match it.
    source: NagiosEnterprises/nagioscore base/config.c @8d1d276b
  - class: file-missing
    match:
      - "Cannot open main configuration file '{file}' for reading!"
      - "Cannot open resource file '{file}' for reading!"
    object: '{file}'
    meaning: The file is not there or may not be read.
    fix: 'Mount it at {file} with read permission.'
    source: NagiosEnterprises/nagioscore base/config.c @8d1d276b
  - match: "Failed to open logfile '{file}' for writing: {cause}"
    class: path-not-permitted
    object: '{file}'
    meaning: The folder for logs cannot be written.
    fix: Make the container's nagios user the owner of the mounted folder.
    source: NagiosEnterprises/nagioscore base/nagios.c @8d1d276b
    examples:
      match:
        - |
          nagios-1  | Failed to open logfile '/opt/nagios/var/nagios.log' for writing: Permission denied
  - match: "Could not open check result queue directory '{path}' for reading."
    class: path-not-permitted
    object: '{path}'
    meaning: The folder for results is missing or belongs to another user.
    fix: Make the container's nagios user the owner of the mounted var folder.
    source: NagiosEnterprises/nagioscore base/utils.c @8d1d276b
    examples:
      match:
        - |
          nagios-1  | Could not open check result queue directory '/opt/nagios/var/spool/checkresults' for reading.
          nagios-1 exited with code 1
