# A password of a compose file is printed only with --no-redact.
- run: logtriage compose check ./c.yml
  output:
    lacks: [Wr0ng, to other]
  errors:
    lacks: [Wr0ng, to other]
- run: logtriage compose check ./c.yml --format json --all
  output:
    lacks: [Wr0ng, to other]
  errors:
    lacks: [Wr0ng, to other]
- run: logtriage compose show ./c.yml
  output:
    lacks: [Wr0ng, to other]
  errors:
    lacks: [Wr0ng, to other]
- run: logtriage compose show ./c.yml --format json
  output:
    lacks: [Wr0ng, to other]
  errors:
    lacks: [Wr0ng, to other]
- run: logtriage yaml ./c.yml
  output:
    lacks: [Wr0ng, to other]
  errors:
    lacks: [Wr0ng, to other]
- run: logtriage compose fix ./c.yml --set app.DATABASE_URL=postgres://app:Wr0ng-Pw55@db:5432/shop
  status: 3
  output:
    lacks: [Wr0ng, to other]
  errors:
    lacks: [Wr0ng, to other]
- run: logtriage compose fix ./c.yml --set db.POSTGRES_PASSWORD=other
  status: 3
  output:
    lacks: [Wr0ng, to other]
  errors:
    lacks: [Wr0ng, to other]
- run: logtriage compose show ./c.yml --no-redact
  output:
    has: Wr0ng-Pw55
- run: logtriage yaml ./c.yml --no-redact
  output:
    has: Wr0ng-Pw55
- run: logtriage compose fix ./c.yml --set db.POSTGRES_PASSWORD=other --no-redact
  output:
    has: Wr0ng-Pw55
