services:
  web:
    image: shop:1
    volumes: ['data:/data']
volumes: {data: }
