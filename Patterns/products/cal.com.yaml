product: cal.com
images: [calcom/cal.com, calcom.docker.scarf.sh/calcom/cal.com]
repository: https://github.com/calcom/cal.com
rules:
  - role: ready
    match:
      - 'ready - started server on'
  - match: 'Please set NEXTAUTH_SECRET'
    class: setting-missing
    object: NEXTAUTH_SECRET
    meaning: The authentication secret is missing.
    fix: 'Set NEXTAUTH_SECRET to the result of `openssl rand -base64 32`.'
    source: calcom/cal.com apps/web/next.config.js
  - match: 'Please set CALENDSO_ENCRYPTION_KEY'
    class: setting-missing
    object: CALENDSO_ENCRYPTION_KEY
    meaning: The encryption key for calendar passwords is missing.
    fix: 'If the application has data, restore the old CALENDSO_ENCRYPTION_KEY, which decrypts it. For a new installation, set it to the result of `openssl rand -base64 24` and keep it.'
    source: calcom/cal.com apps/web/next.config.js
    examples:
      match:
        - |
          cal.com-1  | Please set CALENDSO_ENCRYPTION_KEY
          cal.com-1 exited with code 1
  - match: '[next-auth][error][CLIENT_FETCH_ERROR]'
    class: setting-invalid
    object: NEXTAUTH_URL
    meaning: The application cannot reach its own authentication URL.
    fix: 'Set NEXTAUTH_URL to an address that also works inside the container, such as http://localhost:3000/api/auth.'
    source: seen in public reports
  - match: 'nc command is missing!'
    class: module-missing
    object: netcat
    meaning: The script that waits for the database has no nc.
    fix: Install netcat in your own Dockerfile.
    source: calcom/docker scripts/wait-for-it.sh @4d6a0c42
