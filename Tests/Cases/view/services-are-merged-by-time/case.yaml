# Services are merged by time, and a trace stays whole.
- run: logtriage view .
  output:
    is: |
      -- 2026-01-01 UTC
      10:00:01.000 api | INFO ready port=80 mode="a b"
      10:00:02.000 db  | WARN slow query ms=900
      10:00:03.000 api | Traceback (most recent call last):
                   api |   File "a.py", line 1, in f
                   api | KeyError: 'price'
      10:00:04.000 db  | checkpoint done
      10:00:06.000 api | GET /price 500 10.0.0.1
      10:00:07.000 api | GET /items 200 10.0.0.1
