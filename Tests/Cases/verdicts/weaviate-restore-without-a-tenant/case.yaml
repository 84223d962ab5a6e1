# The shard of a tenant is created again after a restore, so the backup had no files for it.
- run: logtriage ./made-again.log
  output:
    has: [weaviate/tenants-not-restored, birch]
- run: logtriage ./new-tenant.log
  output:
    lacks: tenants-not-restored
- run: logtriage ./later-release.log
  output:
    lacks: tenants-not-restored
