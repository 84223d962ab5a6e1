# The fields of Pydantic 1 stand above their complaints, and the frames of its compiled modules are not the user's.
- run: logtriage ./app.log --width 200
  output:
    has: [TILL_NAME, TARIFF_FILE, config.py]
    lacks: 'main.py:342'
