# A URL, a JSON field, an option or a variable can label a secret.
- run: logtriage errors ./url
  output:
    has: value <
- run: logtriage errors ./json-field
  output:
    has: value <
- run: logtriage errors ./url-with-ip
  output:
    has: value <
- run: logtriage errors ./name-and-value
  output:
    has: value <
- run: logtriage errors ./option
  output:
    has: value <
- run: logtriage errors ./github
  output:
    has: value <
- run: logtriage errors ./snmp
  output:
    has: value <
