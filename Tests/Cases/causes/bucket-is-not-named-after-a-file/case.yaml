# A missing bucket is not named after the uploaded file.
- run: logtriage ./paste.log --width 1000 --format json
  output:
    has: he bucket does not exist"
