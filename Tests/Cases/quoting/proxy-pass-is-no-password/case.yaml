# The line of a proxy's address is quoted as it is written, unless it holds a password.
- run: logtriage ./plain
  output:
    has: proxy_pass http://api:8000;
    lacks: (hidden)
- run: logtriage ./login
  output:
    lacks: Zq8kLm2xPw4v
