"""The stack that the suites of this folder deploy at each site: a proxy, a client and its server."""

PROXY = "server {\n  listen 80;\n  location / { return 200; }\n}\n"
TYPO = PROXY.replace("listen", "lisen")
PASSWORD = "right-7f3a91c"
WRONG_PASSWORD = "wrong-52be08d"
CLIENT = """import os, socket, sys, time
host = os.environ["REDIS_HOST"]
while True:
    try:
        server = socket.create_connection((host, 6379))
    except socket.gaierror as error:
        sys.exit(f"redis.exceptions.ConnectionError: Error {error.errno} connecting to {host}:6379. {error.strerror}.")
    except OSError:
        time.sleep(1)
        continue
    # Podman's name server drops queries while any container restarts.
    host = server.getpeername()[0]
    server.sendall(f"AUTH {os.environ['REDIS_PASSWORD']}\\r\\n".encode())
    answer = server.recv(200).decode().strip()
    if answer != "+OK":
        sys.exit(f"redis.exceptions.AuthenticationError: {answer[1:]}")
    print("job done", flush=True)
    time.sleep(1)
"""
COMPOSE = f"""services:
  db:
    image: logtriage-lab/redis:7
    command: redis-server --requirepass {PASSWORD}
  api:
    image: logtriage-lab/base:1
    init: true
    command: python3 /client.py worker
    environment:
      REDIS_HOST: db
      REDIS_PASSWORD: {PASSWORD}
      RES_OPTIONS: timeout:1 attempts:1
    volumes: ["./client.py:/client.py:ro"]
    depends_on: [db]
  web:
    image: logtriage-lab/nginx:1
    volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf:ro"]
networks:
  default:
    internal: true
"""
WRONG_HOST = COMPOSE.replace("HOST: db", "HOST: cache")
FILES = {"compose.yaml": COMPOSE, "client.py": CLIENT, "nginx.conf": PROXY}


def expect(text: str, *parts: str, without: tuple[str, ...] = ()) -> None:
    """Asserts that an output has some words and lacks others, wherever its lines break."""
    flat = " ".join(word for word in text.split() if word != "#")
    assert all(part in flat for part in parts), f"{parts} are not all in:\n{text}"
    assert not any(part in flat for part in (*without, PASSWORD, WRONG_PASSWORD)), f"too much in:\n{text}"
