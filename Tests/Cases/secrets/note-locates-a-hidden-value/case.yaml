# A note says where a hidden value comes from.
- run: logtriage compose show ./c.yml
  errors:
    has: "note: <password-1> comes from c.yml:2\n"
