services:
  api: {image: a}
  db: {image: b}
