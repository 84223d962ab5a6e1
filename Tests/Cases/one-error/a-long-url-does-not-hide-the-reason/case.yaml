# The reason behind a long URL tells two errors apart, and the URL's query does not.
- run: logtriage errors ./two.log
  output:
    has: [ECONNREFUSED, ENOTFOUND]
- run: logtriage errors ./one.log
  output:
    has: " 2  line 2"
