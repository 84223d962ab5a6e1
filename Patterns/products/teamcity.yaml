product: teamcity
images: [jetbrains/teamcity-server, jetbrains/teamcity-agent, jetbrains/teamcity-minimal-agent]
repository: https://github.com/JetBrains/teamcity-docker-images
data:
  - {path: /data/teamcity_server/datadir, uid: 1000, note: 'of the server'}
  - {path: /opt/teamcity/logs, uid: 1000, note: 'of the server'}
  - {path: /data/teamcity_agent/conf, uid: 1000, note: 'of the agent'}
rules:
  - match: "Permission problem: {variable} '{path}' is not a writeable directory"
    class: path-not-permitted
    object: '{path}'
    meaning: The mounted folder does not belong to the image's user (uid 1000).
    fix: Change the owner of {path} to the container's user (uid 1000 in the image).
    source: JetBrains/teamcity-docker-images#13; JetBrains/teamcity-docker-images context/check-server-volumes.sh @1f03ce8d
    examples:
      match:
        - |
          teamcity-1  | Permission problem: TEAMCITY_DATA_PATH '/data/teamcity_server/datadir' is not a writeable directory
          teamcity-1 exited with code 1
  - match: 'TeamCity URL is not provided, but is required.'
    class: setting-missing
    object: SERVER_URL
    meaning: The agent's server URL is not set.
    fix: 'Set SERVER_URL to the service name of the server, such as http://teamcity:8111.'
    source: JetBrains/teamcity-docker-images context/run-agent.sh @1f03ce8d
