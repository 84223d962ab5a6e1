# A field that no line has is reported.
- run: logtriage stats . --by tenant
  status: 3
  errors:
    has: tenant
