title: 'A required setting is missing or invalid'
severity: error
match:
  - 'decouple.UndefinedValueError: {variable:word} not found'
  - 'ImproperlyConfigured: Set the {variable:word} environment variable'
  - 'ImproperlyConfigured: The {variable:word} setting must not be empty'
  - 'validation error for Settings'
  - 'validation errors for Settings'
source: 'CPython and the named libraries'
examples:
  match:
    - 'decouple.UndefinedValueError: SECRET_KEY not found. Declare it as envvar or define a default value.'
    - 'django.core.exceptions.ImproperlyConfigured: Set the SECRET_KEY environment variable'
    - 'django.core.exceptions.ImproperlyConfigured: The SECRET_KEY setting must not be empty.'
    - 'pydantic_core._pydantic_core.ValidationError: 1 validation error for Settings'
    - 'pydantic_core._pydantic_core.ValidationError: 2 validation errors for Settings'
  no-match:
    - 'INFO:     Waiting for application startup.'
