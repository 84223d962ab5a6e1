"""A stand-in for one Weaviate node that keeps its shards in folders; Tests/EndToEnd/cluster/cluster-lab runs it in containers.

It has the habits that repairs depend on, as real servers showed them: without RAFT_JOIN each node
leads a cluster of its own but spreads shards over all nodes; a node stores a foreign shard only if it
knows a collection of that name; a shard's folder appears at the first read; a listing shows the asked
node's own replicas; a write to an unknown collection makes it with guessed settings.
"""
import http.server, json, os, pathlib, re, secrets, signal, socket, threading, time, urllib.error, urllib.parse, urllib.request, zlib

ENV = os.environ
NAME, DATA = ENV.get("CLUSTER_HOSTNAME", socket.gethostname()), pathlib.Path(ENV["PERSISTENCE_DATA_PATH"])
IS_ALONE = ENV.get("RAFT_FORCE_ONE_NODE_RECOVERY") == "true"
MEMBERS = [NAME] if IS_ALONE else ENV["LAB_MEMBERS"].split(",")
ADDRESS = f"{socket.gethostbyname(socket.gethostname())}:8300"
RAFT, LOCK = DATA / "raft/raft.db", threading.Lock()
state = json.loads(RAFT.read_text()) if RAFT.exists() else None


class Refusal(Exception):
    """Its arguments are a status and a message."""


def save():
    RAFT.parent.mkdir(parents=True, exist_ok=True)
    with LOCK: RAFT.with_suffix(".new").write_text(json.dumps(state, separators=(",", ":"))); RAFT.with_suffix(".new").replace(RAFT)


def ask(node, verb, *arguments):
    """Calls one of INTERNAL on a node."""
    if node == NAME: return INTERNAL[verb](*arguments)
    if node not in MEMBERS: raise Refusal(500, f'resolve node name "{node}" to host')
    try: return json.load(urllib.request.urlopen(f"http://{node}:8080/internal/{verb}", json.dumps(arguments).encode(), timeout=10))
    except OSError as error: raise Refusal(500, f"{node}: {error}")


def states():
    found = {}
    for node in MEMBERS:
        try: found[node] = ask(node, "state")
        except Refusal: pass
    return {node: own for node, own in found.items() if own}


def folder(name, shard):
    path = DATA / name.lower() / shard / "lsm/objects"
    path.mkdir(parents=True, exist_ok=True)
    return path


def read(name, shard):
    if name not in state["classes"]: raise Refusal(500, f'local index "{name}" not found')
    with LOCK: return {one["id"]: one for path in folder(name, shard).iterdir() for one in map(json.loads, path.read_text().splitlines())}


def store(name, shard, one):
    if name not in state["classes"]: return
    with LOCK, (folder(name, shard) / "segment.db").open("a") as file: file.write(json.dumps(one) + "\n")


def define(leader, name, collection):
    if not state or leader != state["leader"]: return
    if collection: state["classes"][name] = collection
    elif state["classes"].pop(name, None):
        os.system(f"rm -rf '{DATA / name.lower()}'")
        # A RAFT log still names a deleted collection.
        state.setdefault("log", []).append({"class": name})
    save()


INTERNAL = {"state": lambda: state, "read": read, "store": store, "define": define}


def join():
    global state
    if IS_ALONE:
        state["leader"] = NAME
        for collection in state["classes"].values():
            for holders in collection["shards"].values():
                if len(holders) == 1: holders[:] = [NAME]
    elif not state and not ENV.get("RAFT_JOIN"): state = {"leader": NAME, "classes": {}}
    while not state:
        others = states()
        if others: state = next(iter(others.values()))
        elif NAME == MEMBERS[0] and time.monotonic() > BEGAN + 5: state = {"leader": NAME, "classes": {}}
        else: time.sleep(0.3)
    # The stored address is the first one, so that the lab sees every swap.
    state.setdefault("addresses", {}).setdefault(NAME, ADDRESS)
    save()
    if ENV.get("RAFT_JOIN") and len({own["leader"] for own in states().values()}) > 1: (DATA / "merged").touch()


def change(name, collection):
    for node in states(): ask(node, "define", state["leader"], name, collection)


def create(settings):
    name = settings["class"]
    if name in state["classes"]: raise Refusal(422, f"class name {name} already exists")
    factor, count = settings.get("replicationConfig", {}).get("factor", 1), settings.get("shardingConfig", {}).get("desiredCount", len(MEMBERS))
    settings = {"vectorizer": "none", "properties": [], "vectorIndexConfig": {"distance": "cosine"}} | settings
    settings |= {"replicationConfig": {"asyncEnabled": False, "factor": factor}, "shardingConfig": {"desiredCount": count, "actualCount": count}}
    change(name, {"settings": settings, "shards": {secrets.token_hex(6): [MEMBERS[(n + k) % len(MEMBERS)] for k in range(factor)] for n in range(count)}})
    return settings


def shards(name):
    if name not in state["classes"]: raise Refusal(404, f"class {name} not found")
    return state["classes"][name]["shards"]


def write(one):
    name, now = one["class"], int(time.time() * 1000)
    if name not in state["classes"]: create({"class": name, "properties": [{"name": key, "dataType": ["text"], "tokenization": "word"} for key in one["properties"]]})
    shard = list(shards(name))[zlib.crc32(one["id"].encode()) % len(shards(name))]
    one = {key: one[key] for key in ("class", "id", "properties", "vector") if key in one} | {"creationTimeUnix": now, "lastUpdateTimeUnix": now}
    for node in shards(name)[shard]:
        if node not in absent_nodes(): ask(node, "store", name, shard, one)
    return one


def absent_nodes():
    """The replicas that miss writes; the lab names them in a file."""
    return (DATA / "absent").read_text().split() if (DATA / "absent").exists() else []


def listing(name):
    found = [one for shard, holders in shards(name).items() for one in ask(NAME if NAME in holders else holders[0], "read", name, shard).values()]
    return sorted(found, key=lambda one: one["id"])


def newest(name, id):
    found = [one for shard, holders in shards(name).items() for node in holders if node in MEMBERS and (one := ask(node, "read", name, shard).get(id))]
    if not found: raise Refusal(404, "")
    return max(found, key=lambda one: one["lastUpdateTimeUnix"])


def fill(name):
    """What async replication or a read at ALL does."""
    for shard, holders in shards(name).items():
        held = {node: ask(node, "read", name, shard) for node in holders}
        best = {one["id"]: one for one in sorted((one for own in held.values() for one in own.values()), key=lambda one: one["lastUpdateTimeUnix"])}
        for node, own in held.items():
            for id in best:
                if own.get(id) != best[id]: ask(node, "store", name, shard, best[id])


def graphql(query):
    verb, name = re.search(r"(Aggregate|Get) *\{ *(\w+)", query).groups()
    if "consistencyLevel:ALL" in query: fill(name)
    after = "".join(re.findall(r'after:"([^"]*)"', query))
    rows = [{"meta": {"count": len(listing(name)) + len(list((DATA / name.lower()).glob("miscounted*")))}}] if verb == "Aggregate" else [{"_additional": {"id": one["id"]}} for one in listing(name) if one["id"] > after]
    return {"data": {verb: {name: rows}}}


def respond(method, path, query, body):
    if path[0] == "internal": return INTERNAL[path[1]](*body)
    path = path[1:]
    if path == [".well-known", "live"]: return {}
    if not state: raise Refusal(503, "no leader")
    match method, path:
        case "GET", [".well-known", "ready"]: return {}
        case "GET", ["meta"]: return {"version": "1.32.5", "modules": {}}
        case "GET", ["cluster", "statistics"]:
            found = states()
            def voters(leader): return [{"id": node, "address": own.get("addresses", {}).get(node, ""), "suffrage": 0} for node, own in found.items() if own["leader"] == leader]
            return {"statistics": [{"name": node, "status": "HEALTHY", "ready": True, "isVoter": True, "leaderId": own["leader"], "leaderAddress": f"{'alone' if IS_ALONE else own['leader']}:8300", "raft": {"state": "Leader" if own["leader"] == node else "Follower", "latestConfiguration": voters(own["leader"])}} for node, own in found.items()]}
        case "GET", ["nodes", *names]:
            def held(node, own): return [{"class": name, "name": shard, "loaded": True, "vectorIndexingStatus": "READY"} for name, one in own["classes"].items() for shard, holders in one["shards"].items() if node in holders and name in (names or [name])]
            return {"nodes": [{"name": node, "status": "HEALTHY", "version": "1.32.5", "shards": held(node, own)} for node, own in states().items()]}
        case "GET", ["replication", "sharding-state"]: return {"shardingState": {"collection": query["collection"], "shards": [{"shard": shard, "replicas": holders} for shard, holders in shards(query["collection"]).items()]}}
        case "GET", ["schema"]: return {"classes": [one["settings"] for one in state["classes"].values()]}
        case "GET", ["schema", name] if name in state["classes"]: return state["classes"][name]["settings"]
        case "POST", ["schema"]: return create(body)
        case "PUT", ["schema", name]: change(name, {"settings": body, "shards": shards(name)}); fill(name); return body
        case "DELETE", ["schema", name]: change(name, None); return {}
        case "POST", ["objects"]: return write(body)
        case "POST", ["batch", "objects"]: return [write(one) | {"result": {"status": "SUCCESS"}} for one in body["objects"]]
        case "GET", ["objects"]: return {"objects": [one for one in listing(query["class"]) if one["id"] > query.get("after", "")][:int(query["limit"])]}
        case "GET", ["objects", name, id]: return newest(name, id)
        case "POST", ["graphql"]: return graphql(body["query"])
    raise Refusal(404, f"path /v1/{'/'.join(path)} was not found")


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_): pass

    def do_GET(self):
        url, body = urllib.parse.urlsplit(self.path), self.rfile.read(int(self.headers.get("content-length", 0)))
        try: status, reply = 200, respond(self.command, url.path.strip("/").split("/"), dict(urllib.parse.parse_qsl(url.query)), json.loads(body or "null"))
        except Refusal as refusal: status, reply = refusal.args[0], {"error": [{"message": refusal.args[1]}]}
        data = json.dumps(reply, separators=(",", ":")).encode()
        self.send_response(status); self.send_header("Content-Length", str(len(data))); self.end_headers(); self.wfile.write(data)
    do_POST = do_PUT = do_DELETE = do_GET


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128


BEGAN = time.monotonic()
print(json.dumps({"address": ADDRESS, "level": "info", "msg": "tcp transport"}), flush=True)
signal.signal(signal.SIGTERM, lambda *_: (LOCK.acquire(), os._exit(0)))
if IS_ALONE: join()
server = Server(("", 8080), Handler)
if not IS_ALONE: threading.Thread(target=join, daemon=True).start()
server.serve_forever()
