title: A path has the wrong owner or mode
explanation: >-
  The program may not use a file or folder because of its owner, its mode, SELinux or a read-only
  mount. Some programs also refuse a key file that other users can read.
prior: frequent
class: path-not-permitted
last-resort: true
evidence:
  - finding: failure/path-not-permitted
    strength: sometimes
    decisive: true
  - finding: failure/perhaps/path-not-permitted
    strength: usually
remedy:
  title: "Make the container's user the owner of the folder"
  steps:
    - do: 'Make the image''s user the owner of {mount-data}'
      operation: change-owner
      with: ['{found.owner}', '{mount-data}']
      otherwise:
        - do: 'Make the container''s user the owner of {mount-data}'
          operation: change-owner
          with: ['{user}', '{mount-data}']
        - do: 'Make the user that {service} runs as the owner of the path'
    - do: 'Restart {service}'
      operation: restart
source: the words that programs use for this kind of fault
