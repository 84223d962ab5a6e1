# Only lines that report work show that a program has got past its error.
- run: logtriage ./advice.log
  status: 1
- run: logtriage ./notices.log
  status: 1
- run: logtriage ./work.log
  status: 0
