# Two outages have the same error with different addresses.
- run: logtriage ./shop.log --width 300
  output:
    has: ['10.0.0.4:5000', '10.0.0.9:5000']
