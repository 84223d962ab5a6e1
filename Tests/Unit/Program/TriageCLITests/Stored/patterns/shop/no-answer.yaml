title: A payment was begun and never ended
severity: warning
match: "payment begun {order:int}"
sequence: {without: "payment ended", within: 30s}
ends: [shop/retry-storm]
identifies: true
proves: The payment service did not answer in time.
source: written for a test
examples:
  match: ['level=info msg="payment begun 7"']
  no-match: ['level=info msg="payment ended 7"']
