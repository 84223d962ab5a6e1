product: focalboard
images: [mattermost/focalboard]
repository: https://github.com/mattermost-community/focalboard
data:
  - {path: /opt/focalboard/data}
rules:
  - match: 'Server.Start'
    role: ready
  - match: 'Unable to read the config file: {cause}'
    class: file-missing
    meaning: The settings file is missing or not valid JSON.
    fix: Mount a file and not a folder there, and correct its JSON.
    source: mattermost-community/focalboard server/main/main.go @de5e5cc4
  - match: 'Database Ping failed{cause}'
    class: connection-refused
    meaning: The database does not answer or refuses the login.
    fix: Check the address of the database in the settings, with its service name, user and password.
    source: mattermost-community/focalboard server/server/server.go @de5e5cc4
  - match: 'connectDatabase failed'
    class: setting-invalid
    meaning: The address of the database cannot be used.
    fix: Check the database type and address in the settings.
    source: mattermost-community/focalboard server/server/server.go @de5e5cc4
    examples:
      match:
        - |
          focalboard-1  | error connectDatabase failed error="sql: unknown driver postgresql"
          focalboard-1 exited with code 1
  - match: 'Invalid ServerRoot setting'
    class: setting-invalid
    object: serverRoot
    meaning: The address of the site cannot be parsed.
    fix: 'Write it with http:// or https://.'
    source: mattermost-community/focalboard server/web/webserver.go @de5e5cc4
  - match: 'The FOCALBOARD_SINGLE_USER_TOKEN environment variable must be set for single user mode'
    class: setting-missing
    object: FOCALBOARD_SINGLE_USER_TOKEN
    meaning: Single-user mode requires a token.
    fix: Set it, or start without -single-user.
    source: mattermost-community/focalboard server/main/main.go @de5e5cc4
