# A diff that touches no secret is printed.
- run: logtriage compose fix ./c.yml --set db.mem_limit=1g
  status: 0
  output:
    has: "+    mem_limit: 1g"
    lacks: Wr0ng
