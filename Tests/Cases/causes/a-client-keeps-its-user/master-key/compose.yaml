services:
  store:
    image: finder
    environment:
      STORE_MASTER_KEY: Right-one-7
  app:
    image: shop
    environment:
      STORE_URL: http://store
      STORE_API_KEY: Other-one-6
