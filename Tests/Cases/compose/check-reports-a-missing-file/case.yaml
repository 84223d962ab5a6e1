# A missing file is an error, not a finding.
- run: logtriage compose check ./missing.yaml
  status: 3
  errors:
    has: missing.yaml
