title: 'The workers cannot write to a data folder'
explanation: >-
  The program stores its files in {check/data-not-writable:path}. Its workers run as
  {check/data-not-writable:user}, and the folder
  belongs to {check/data-not-writable:current-owner}. Such a failure may be shown only to the user who
  uploads a file, and not logged.
class: path-not-permitted
evidence:
  - {finding: check/data-not-writable, decisive: true, expected: true}
requires: [check/data-not-writable]
remedy:
  title: "Make the workers' user the owner of the folder"
  steps:
    - do: 'Let the user {writer} write to {closed-mounts}'
      operation: make-writable
      otherwise:
        - do: 'Let the user {found.user} write to {found.path} of {service}: correct its owner and mode'
source: 'the folders that product files mark as written'
