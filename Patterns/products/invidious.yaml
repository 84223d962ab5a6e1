product: invidious
images: [quay.io/invidious/invidious]
repository: https://github.com/iv-org/invidious
rules:
  - match: 'is ready to lead at http'
    role: ready
  - match: 'Failed to connect to PostgreSQL database: {cause}'
    class: connection-refused
    meaning: PostgreSQL does not answer or refuses the login.
    fix: Use the service name of PostgreSQL as host, with the same user, password and database name, and wait for it with a health check.
    source: iv-org/invidious src/invidious.cr @eff609d0
  - match: "Config: 'hmac_key' is required/can't be empty"
    class: setting-missing
    object: hmac_key
    meaning: The key for signed forms is missing.
    fix: 'Add hmac_key: with 20 random characters to INVIDIOUS_CONFIG.'
    source: iv-org/invidious src/invidious/config.cr @eff609d0
  - match: "Config: The value of '{name}' needs to be changed!!"
    class: setting-invalid
    object: '{name}'
    meaning: An example value is still set.
    fix: 'Set {name} to a random string of your own.'
    source: iv-org/invidious src/invidious/config.cr @eff609d0
  - match: "Config: The value of 'invidious_companion_key' needs to be a size of 16 characters."
    class: setting-invalid
    object: invidious_companion_key
    meaning: The key has the wrong length.
    fix: Use exactly 16 characters, the same as SERVER_SECRET_KEY of the companion.
    source: iv-org/invidious src/invidious/config.cr @eff609d0
  - match: 'WARNING: Invidious companion is required to view and playback videos.'
    class: setting-missing
    object: invidious_companion
    meaning: Without the companion no video plays.
    fix: 'Add the service invidious-companion and name it under invidious_companion: in the configuration.'
    source: iv-org/invidious src/invidious/config.cr @eff609d0
  - match: 'Config: Either database_url or db.* is required'
    class: setting-missing
    object: db
    meaning: The address of the database is missing.
    fix: 'Add db: with user, password, host, port and dbname.'
    source: iv-org/invidious src/invidious/config.cr @eff609d0
