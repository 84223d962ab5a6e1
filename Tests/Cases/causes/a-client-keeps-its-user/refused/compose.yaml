services:
  store:
    image: finder
    environment:
      STORE_TOKEN: Right-one-7
  app:
    image: shop
    environment:
      STORE_URL: http://store
      STORE_TOKEN: Other-one-6
