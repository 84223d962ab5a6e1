product: shop
refuses:
  - {says: 'no till in {path}', class: no-such-class, means: a, fix: b}
