authentication:
  anonymous_access:
    enabled: false
  apikey:
    enabled: true
