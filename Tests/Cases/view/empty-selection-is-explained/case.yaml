# Options that can select nothing get an explanation.
- run: logtriage view . --service dn
  status: 2
  errors:
    has: "available: api, db"
- run: logtriage view . --since 2027-01-01
  status: 3
  errors:
    has: the logs go from
- run: logtriage view . --where 'status>high'
  status: 2
  errors:
    has: a number
- run: logtriage view . --where stauts=500
  status: 3
  errors:
    has: no line has a field stauts
- run: logtriage view . --raw --json
  status: 2
  errors:
    has: cannot be combined
