product: librechat
images: [ghcr.io/danny-avila/librechat, ghcr.io/danny-avila/librechat-dev, librechat/librechat]
ready:
  - 'Server listening on all interfaces at port'
refuses:
  - says: 'Please define the MONGO_URI environment variable'
    class: setting-missing
    object: MONGO_URI
    means: The address of the database is missing.
    fix: 'Set MONGO_URI=mongodb://mongodb:27017/LibreChat, with the service name of MongoDB.'
    source: danny-avila/LibreChat api/lib/db/connectDb.js @12ac302a
  - says: 'JwtStrategy requires a secret or key'
    class: setting-missing
    object: JWT_SECRET
    means: The secret for the logins is missing.
    fix: Set JWT_SECRET to a long random text; .env.example lists the other secrets.
    source: mikenicholson/passport-jwt lib/strategy.js
  - says: 'Invalid custom config file at {file}'
    class: setting-invalid
    object: '{file}'
    means: librechat.yaml has fields that this version does not know, or wrong values.
    fix: Correct the fields that the next lines name.
    source: danny-avila/LibreChat api/server/services/Config/loadCustomConfig.js
  - says: 'Config file YAML format is invalid'
    class: setting-invalid
    object: librechat.yaml
    means: The file is no valid YAML.
    fix: Correct its indents, and mount a file there and not a folder.
    source: danny-avila/LibreChat api/server/services/Config/loadCustomConfig.js
  - says: 'Failed to fetch the remote config file from {url}'
    class: peer-unreachable
    object: CONFIG_PATH
    means: The configuration on another server cannot be loaded.
    fix: Open the address from this container, or mount the file and leave out CONFIG_PATH.
    source: danny-avila/LibreChat api/server/services/Config/loadCustomConfig.js
harmless:
  - says: 'Custom config file missing or YAML format invalid.'
    why: Without librechat.yaml it uses defaults; only where the file is mounted look at it.
  - says: 'Social logins are disabled.'
    why: Set so, or by default.
data:
  - {path: /app/client/public/images, note: 'pictures of the users'}
  - {path: /app/api/logs}
