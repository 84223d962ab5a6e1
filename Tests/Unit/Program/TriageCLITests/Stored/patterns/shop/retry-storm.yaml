title: The shop asks for payments again and again
severity: warning
match: "asking again for payment {order:int}"
rate: {count: 3, within: 60s}
proves: Payments are not answered.
source: written for a test
examples:
  match: ['level=warn msg="asking again for payment 7"']
  no-match: ['level=warn msg="asking for payment 7"']
