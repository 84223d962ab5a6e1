# The messages that name something which can be looked up in the project, as templates for one line.
#
# A list of rejected settings has a name on one line, and its reason on the next.
- wording: settings-list
  match: ['validation error for {}Settings', 'validation errors for {}Settings', 'validation error for {}Config',
    'validation errors for {}Config']
- wording: missing-field
  match: ['^field required', '^Field required']
- wording: invalid-field
  match: ['(type=type_error.', '(type=value_error', '[type={:host}, input_value=']
  unless: ['extra_forbidden', 'value_error.extra', 'value_error.missing', '[type=missing,']

# A variable whose value the program rejects.
- wording: invalid-variable
  match:
    - 'assigning {name:host} to {}: converting '
    - 'Invalid value for environment variable {name:host}'
    - 'invalid value for environment variable {name:host}'
    - 'nvironment variable "{name:host}" invalid'
    - 'nvironment variable {name:host} is invalid'
    - 'nvironment variable {name:host} has an invalid value'
    - 'env-var: "{name:host}" should be'
    - '^{name:host}: Invalid {:word} input: '
    - '^{name:host}: Invalid url: '
    - '^{name:host}: Invalid email address: '
# A key that a table lacks; it is a variable if its line of code reads the environment.
- wording: missing-key
  match: ["KeyError: '{name:host}'", 'key not found: "{name:host}"']
# The rejected value is empty or absent.
- wording: empty-value
  match:
    - "from string ''"
    - "converting '' to"
    - 'parsing "": invalid'
    - "with base 10: ''"
    - "string to float: ''"
    - 'For input string: ""'
    - 'URL object, got None'
    - "a real number, not 'NoneType'"
    - "Invalid URL ''"

# A name that nothing defines. used: the text before and after it, in lower case, where the code uses such a name.
# defined: the lines, in lower case, of the log or the project that define one. dotted: it is the path of a module or a function.
- wording: unknown-task
  noun: task
  match: ["unregistered task of type '{name:host}'", "NotRegistered: '{name:host}'", "NotRegistered('{name:host}'"]
  used: [['"', '"'], ["'", "'"]]
  defined: ['^. {name:host}$']
  dotted: true
- wording: unknown-module
  noun: module
  match: ["No module named '{name:host}'"]
  used: [['from ', ''], ['import ', ''], ['"', ''], ["'", '']]
  dotted: true
- wording: unknown-table
  noun: table
  match: [' relation "{name:host}" does not exist', 'no such table: {name:host}', "Table '{}.{name:host}' doesn't exist"]
  unless: [' of relation ']
  used: [['from ', ''], ['into ', ''], ['update ', ''], ['join ', '']]
  defined:
    - 'create table if not exists {name:host}'
    - 'create table {name:host}'
    - 'create table "{name:host}"'
    - 'create table `{name:host}`'
    - '__tablename__ = "{name:host}"'
    - "__tablename__ = '{name:host}'"
# own: only the failing service's code counts. keys: a string after one of these keys is a use. capitals: the name has no
# lower-case letter. The compose file defines the hosts and the variables.
- wording: unknown-host
  noun: host
  match:
    - 'could not translate host name "{name:host}"'
    - "Failed to resolve '{name:host}'"
    - "failed to resolve host '{name:host}'"
    - 'getaddrinfo ENOTFOUND {name:host}'
    - 'getaddrinfo EAI_AGAIN {name:host}'
    - 'getaddrinfo for {name:host} failed'
    - 'dial tcp: lookup {name:host}'
    - 'UnknownHostException: {name:host}'
    - "Unknown server host '{name:host}'"
    - "Unknown MySQL server host '{name:host}'"
    - "connect to MySQL server on '{name:host}' ([Errno -"
    - 'Error -{:int} connecting to {name:host}:'
    - 'Could not resolve host: {name:host}'
  used: [['://', ':'], ['://', '/'], ['://', '"'], ['://', "'"], ['@', ':'], ['@', '/'], ['host=', ' '], ['host=', ';']]
  keys: [host, hostname, server, addr, address]
  own: true
- wording: unknown-variable
  noun: variable
  match: ["KeyError: '{name:host}'", 'key not found: "{name:host}"', 'UndefinedValueError: {name:host} not found',
    'Set the {name:host} environment variable']
  used: [['environ["', '"'], ["environ['", "'"], ['env("', '"'], ["env('", "'"], ['env.fetch("', '"'], ["env.fetch('", "'"],
    ['environ.get("', '"'], ["environ.get('", "'"], ['config("', '"'], ["config('", "'"]]
  own: true
  capitals: true
- wording: unknown-setting
  noun: setting
  match: ["KeyError: '{name:host}'", "has no attribute '{name:host}'"]
  used: [['settings.', ''], ['config.', ''], ['config["', '"'], ["config['", "'"], ['settings["', '"'], ["settings['", "'"]]
  defined: ['^{name:host} = ', '^{name:host}=', '^{name:host}: ', '["{name:host}"] = ', "['{name:host}'] = ",
    "did you mean: '{name:host}'"]
  own: true
  capitals: true

- wording: missing-column
  match:
    - 'column "{name:host}" of relation "{}" does not exist'
    - 'column "{name:host}" does not exist'
    - 'column {name:host} does not exist'
    - "Unknown column '{name:host}' in "
    - 'no such column: {name:host}'
    - 'has no column named {name:host}'

# The lowest version of a package that the program accepts.
- wording: needed-version
  match:
    - 'requires {name:host} versions {version:host} or later'
    - 'requires {name:host} version {version:host} or '
    - 'requires {name:host} {version:host} or '
    - 'requires {name:host}>={version:host}'
    - 'requires {name:host} >= {version:host}'
    - "requires version '{version:host}' or newer of '{name:host}'"
    - ': {name:host} {version:host} or newer is required'
    - ': {name:host} version {version:host} or newer is required'
    - ': {name:host}>={version:host} is required'

- wording: missing-file
  match: ['o such file', 'not found', 'Not Found', 'does not exist', 'ENOENT', 'ould not find', 'ould not load', 'annot find']
