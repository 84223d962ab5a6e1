# A cut line keeps its message and not its stack.
- run: logtriage . --width 400
  output:
    has: Undefined constant "ture"
    lacks: require_once
