product: flowise
images: [flowiseai/flowise]
ready:
  - 'Flowise Server is listening at'
refuses:
  - says: 'Error during Data Source initialization{cause}'
    class: connection-refused
    object: DATABASE_HOST
    means: Flowise does not reach its database.
    fix: Check DATABASE_TYPE, DATABASE_HOST, DATABASE_USER and DATABASE_PASSWORD.
    source: FlowiseAI/Flowise packages/server/src/index.ts @ababf4c8
data:
  - {path: /root/.flowise}
