title: The contract with the payment service has ended
explanation: The payment service refuses every order of the shop.
prior: normal
evidence:
  - finding: shop/payment-refused
    strength: always
    decisive: true
  - finding: shop/retry-storm
    strength: usually
requires: [shop/payment-refused]
explains: [app/*]
next-check:
  command: 'docker compose logs shop'
  why: the reason of the refusal
remedy:
  title: Renew the contract
  steps:
    - do: Ask the payment service for a new contract
source: written for a test
