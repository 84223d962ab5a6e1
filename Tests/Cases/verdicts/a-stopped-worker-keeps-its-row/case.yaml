# A report saw the worker stopped, and no log shows that. A sighting without a stop or a cause gets no row.
- run: logtriage ./stopped --width 200
  output:
    has: worker was not running
- run: logtriage ./failed --width 200
  output:
    lacks: not running
