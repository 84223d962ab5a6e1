# Of two mounted files, the step removes the folder that the error names.
- run: logtriage . --width 1000
  status: 1
  output:
    has: rmdir /srv/shop/.htpasswd
    lacks: rmdir /srv/shop/site.conf
