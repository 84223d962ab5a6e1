# A guessed syntax gets a hint at what to type, unless it matches.
- run: logtriage stats ./guessed --grep 'a|b'
  errors:
    has: "--grep a --grep b"
- run: logtriage stats ./guessed --level error
  status: 2
  errors:
    has: "--where 'level>=warning'"
- run: logtriage stats ./guessed --where level=eror
  errors:
    has: warning, error
- run: logtriage stats ./guessed --where 'path=/a*'
  errors:
    has: path~PART
- run: logtriage stats ./matching --where 'route=GET /a/*'
  errors:
    is: ""
