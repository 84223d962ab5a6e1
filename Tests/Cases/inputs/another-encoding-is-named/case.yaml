# Text that is not UTF-8 is analysed, with a note.
- run: logtriage ./latin.log
  output:
    has: not UTF-8
- run: logtriage view ./latin.log
  errors:
    has: not UTF-8
- run: logtriage ./utf.log
  output:
    lacks: UTF-8
