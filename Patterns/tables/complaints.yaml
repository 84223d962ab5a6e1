# The words by which a line complains, with the level that each suggests. The first one in a line decides.
- level: debug
  words: [debug, dbg]
- level: warning
  words: [warn, warning, wrn, ignored, ignoring]
- level: error
  words: [error, err, fail, failed, failure, fatal, severe, cannot, unable, denied, refused, reject, rejected, invalid,
    unknown, unrecognized, unauthorized, forbidden, incorrect, missing, undefined, unsupported, exception]
  phrases: [not found, no such, could not, "n't ", does not, not authori, not allowed, not permitted, mismatch]
