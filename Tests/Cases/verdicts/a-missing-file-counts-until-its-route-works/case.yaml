# A request that lacked a file of the service's own setup is not cleared by its status or by other routes.
- run: logtriage ./warned --width 1000
  status: 1
  output:
    has: /var/www/html/.env
- run: logtriage ./warned-and-repeated --width 1000
  status: 0
- run: logtriage ./unknown-warning --width 1000
  status: 0
- run: logtriage ./scrape --width 1000
  status: 1
  output:
    begins: FAULTY
    has: .htpasswd
- run: logtriage ./scrape-repeated --width 1000
  status: 0
