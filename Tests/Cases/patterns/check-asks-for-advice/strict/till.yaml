rules:
  - id: till/drawer-stuck
    title: The drawer is stuck
    severity: error
    match: the drawer did not move within {:int} s
    source: invented
    examples:
      match: ['ERROR the drawer did not move within 5 s']
      no-match: ['INFO the drawer moved']
