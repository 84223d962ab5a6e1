# A wrong call says where help is.
- run: logtriage inspect-input
  status: 2
  errors:
    has: "see logtriage inspect-input --help\n"
- run: logtriage inspect-input --format
  status: 2
  errors:
    has: "see logtriage inspect-input --help\n"
- run: logtriage inspect-input --format xml .
  status: 2
  errors:
    has: "see logtriage inspect-input --help\n"
- run: logtriage inspect-input --colour .
  status: 2
  errors:
    has: "see logtriage inspect-input --help\n"
