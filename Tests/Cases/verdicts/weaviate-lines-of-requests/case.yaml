# The node logs this error for each listing of shards that succeeds.
- run: logtriage ./listing.log
  status: 0
- run: logtriage ./other-reason.log
  status: 1
# The request in this error is only a suggestion.
- run: logtriage ./update.log
  status: 1
  output:
    has: [weaviate/update-partial, whole definition]
    lacks: got 422
