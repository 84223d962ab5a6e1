# A trace without its first line keeps its location.
- run: logtriage ./python/night.log --width 1000
  output:
    has: till.py:14
- run: logtriage ./java/night.log --width 1000
  output:
    has: Till.java:14
