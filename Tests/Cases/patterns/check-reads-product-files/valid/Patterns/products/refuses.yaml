product: shop
refuses:
  - {says: 'no till in {path}', class: file-missing, means: a, fix: b}
