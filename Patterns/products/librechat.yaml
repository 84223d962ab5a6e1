product: librechat
images: [ghcr.io/danny-avila/librechat, ghcr.io/danny-avila/librechat-dev, librechat/librechat]
repository: https://github.com/danny-avila/LibreChat
data:
  - {path: /app/client/public/images, note: 'pictures of the users'}
  - {path: /app/api/logs}
rules:
  - match: 'Server listening on all interfaces at port'
    role: ready
  - match: 'Please define the MONGO_URI environment variable'
    class: setting-missing
    object: MONGO_URI
    meaning: The address of the database is missing.
    fix: 'Set MONGO_URI=mongodb://mongodb:27017/LibreChat, with the service name of MongoDB.'
    source: danny-avila/LibreChat api/lib/db/connectDb.js @12ac302a
  - match: 'JwtStrategy requires a secret or key'
    class: setting-missing
    object: JWT_SECRET
    meaning: The authentication secret is missing.
    fix: Set JWT_SECRET to a long random string; .env.example lists the other secrets.
    source: mikenicholson/passport-jwt lib/strategy.js
  - match: 'Invalid custom config file at {file}'
    class: setting-invalid
    object: '{file}'
    meaning: librechat.yaml has fields that this version does not know, or wrong values.
    fix: Correct the fields that the next lines name.
    source: danny-avila/LibreChat api/server/services/Config/loadCustomConfig.js
  - match: 'Config file YAML format is invalid'
    class: setting-invalid
    object: librechat.yaml
    meaning: The file is not valid YAML.
    fix: Correct its indentation, and mount a file there, not a folder.
    source: danny-avila/LibreChat api/server/services/Config/loadCustomConfig.js
    examples:
      match:
        - |
          librechat-1  | Config file YAML format is invalid
          librechat-1 exited with code 1
  - match: 'Failed to fetch the remote config file from {url}'
    class: peer-unreachable
    object: CONFIG_PATH
    meaning: The configuration on another server cannot be loaded.
    fix: Open the address from this container, or mount the file and leave out CONFIG_PATH.
    source: danny-avila/LibreChat api/server/services/Config/loadCustomConfig.js
  - match: 'Custom config file missing or YAML format invalid.'
    role: noise
    meaning: Without librechat.yaml it uses defaults; check the file only if you mounted one.
  - match: 'Social logins are disabled.'
    role: noise
    meaning: As configured, either explicitly or by default.
