services:
  mail:
    image: mail:1
    environment: {TZ: EST5}
  web:
    image: web:1
