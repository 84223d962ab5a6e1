# The message of a library or a server has a general fix, whichever applications also have a rule for it.
- run: logtriage ./prisma.log --width 200
  output:
    has: ['fix:', database URL]
    lacks: [linkwarden, PostgreSQL, 'hint:']
- run: logtriage ./mysql.log
  output:
    has: ALTER USER
    lacks: [bookstack, 'hint:']
- run: logtriage ./value.log
  output:
    has: Invalid decryption key
    lacks: [Superset, 'hint:']
