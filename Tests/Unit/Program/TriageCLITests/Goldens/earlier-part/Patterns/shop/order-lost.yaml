title: An order was lost
severity: error
match: "order {order:int} was lost"
proves: The shop could not store an order.
source: this test
examples:
  match:
    - order 17 was lost
  no-match:
    - order 17 was stored
