product: flowise
images: [flowiseai/flowise]
repository: https://github.com/FlowiseAI/Flowise
data:
  - {path: /root/.flowise}
rules:
  - match: 'Flowise Server is listening at'
    role: ready
  - match: 'Error during Data Source initialization{cause}'
    class: connection-refused
    object: DATABASE_HOST
    meaning: Flowise does not reach its database.
    fix: Check DATABASE_TYPE, DATABASE_HOST, DATABASE_USER and DATABASE_PASSWORD.
    source: FlowiseAI/Flowise packages/server/src/index.ts @ababf4c8
