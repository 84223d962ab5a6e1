services:
  cache: {image: 'redis:7', stop_grace_period: 3s}
