title: 'A Ruby program lacks a required variable or key'
severity: error
match:
  - 'key not found: "{variable}"'
  - 'Missing `secret_key_base` for'
source: 'Ruby and its gems'
examples:
  match:
    - 'in `fetch'': key not found: "STRIPE_KEY" (KeyError)'
    - 'Missing `secret_key_base` for ''production'' environment'
  no-match:
    - '=> Booting Puma'
