# A fix leaves out the command that the failed step has run.
- run: logtriage ./updated.log --width 200
  output:
    has: apt-cache
    lacks: in one RUN step
- run: logtriage ./not-updated.log --width 200
  output:
    has: in one RUN step
# The image creates its database right after this error of its first start.
- run: logtriage ./created.log --width 200
  output:
    lacks: CREATE DATABASE,
- run: logtriage ./missing.log --width 200
  status: 1
  first-line:
    has: database
