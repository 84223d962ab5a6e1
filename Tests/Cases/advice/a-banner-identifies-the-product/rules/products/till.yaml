product: till
images: [acme/till]
rules:
  - match: the drawer of the register is jammed by receipt {number:int}
    class: data-locked
    meaning: A receipt blocks the drawer.
    fix: Eject the receipt.
  - match: 'Unable to initialize the database connection: {cause}'
    class: connection-refused
    meaning: The ledger does not answer.
    fix: Set TILL_LEDGER.
