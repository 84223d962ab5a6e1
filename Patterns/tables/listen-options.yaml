# The servers that listen on 127.0.0.1 unless their command says otherwise.
#
# words: those of the command that starts it. option: what makes it listen on all addresses.
- {words: [flask, run], option: [--host, 0.0.0.0]}
- {words: [uvicorn], option: [--host, 0.0.0.0]}
- {words: [fastapi, dev], option: [--host, 0.0.0.0]}
- {words: [gunicorn], option: [--bind, '0.0.0.0:8000']}
- {words: [hypercorn], option: [--bind, '0.0.0.0:8000']}
- {words: [daphne], option: [--bind, 0.0.0.0]}
- {words: [vite], option: [--host, 0.0.0.0]}
- {words: [ng, serve], option: [--host, 0.0.0.0]}
- {words: [artisan, serve], option: [--host, 0.0.0.0]}
- {words: [rails, server], option: [--binding, 0.0.0.0]}
- {words: [runserver], option: ['0.0.0.0:8000']}
