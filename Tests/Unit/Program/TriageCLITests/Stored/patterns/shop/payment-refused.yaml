title: The payment service refuses the shop
severity: error
match:
  - "payment {order:int} refused: {reason}"
  - "payment refused by {host:host}"
in: message
where:
  level: error
unless: "dry run"
versions: ">=1.0.0 <9.0.0"
captures: [reason]
services: [shop]
proves: Orders are not paid.
proves-not: That the customer's bank is the reason.
source: written for a test
examples:
  match:
    - 'level=error msg="payment 42 refused: contract ended"'
  no-match:
    - 'level=error msg="payment 42 refused: contract ended (dry run)"'
    - 'level=info msg="payment 43 done"'
