# The words by which a line complains, with the level that each suggests. The first one in a line decides.
- level: debug
  words: [debug, dbg]
- level: warning
  words: [warn, warning, wrn, ignored, ignoring]
- level: error
  words: [error, err, fail, failed, failure, fatal, severe, cannot, unable, denied, refused, reject, rejected, invalid,
    unrecognized, unauthorized, forbidden, incorrect, unsupported, exception]
  phrases: [not found, no such, could not, "couldn't", "can't", not authori, not allowed, not permitted]
# These also describe ordinary data, as in `missing from the cache`. They decide nothing, and alone make a warning.
- level: info
  words: [unknown, missing, undefined]
  phrases: ["n't ", does not, mismatch]
