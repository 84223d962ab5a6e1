"""A stand-in for one Weaviate node that keeps its shards in folders; Tests/EndToEnd/cluster/cluster-lab runs it in containers.

It has the habits that repairs depend on, as real servers showed them: without RAFT_JOIN each node
leads a cluster of its own but spreads shards over all nodes; a node stores a foreign shard only if it
knows a collection of that name; a shard's folder appears at the first read; a listing shows the asked
node's own replicas; a write to an unknown collection makes it with guessed settings.
With ASYNC_INDEXING every write waits in a queue, which a node without that setting never works off.
With LAB_SLOW and the default propagation timeout, a fill stores all objects and leaves a quarter unindexed.
With LAB_VOTERS, a node is ready only while a majority of these runs.
With LAB_UNLINKED and no RAFT_JOIN, gossip shows a node no other; one that starts while the node that it joins runs merges with it, as on 1.39.0.
With LAB_SYNC, async replication runs all the time, unless ASYNC_REPLICATION_DISABLED is set.
A node lists the users and roles of its leader, and checks keys against its own.
Counts are too high, differently on each node, and a filter lists an outdated version too, as after updates and deletes.
A read above ONE repairs replicas by the collection's deletionStrategy, and a batch delete has no time.
Each replica merges a PATCH into its own copy, and stamps a batch of references with its own clock.
A PUT keeps the creation time, and a restart erases the times of deletes.
The data port tells which ids a replica holds, has deleted, or never had.
The answers for a gap after a kill, for queues, for RBAC and for a conflict with a delete are those of 1.32.5.
"""
import http.server, json, math, os, pathlib, re, secrets, signal, socket, threading, time, urllib.error, urllib.parse, urllib.request, zlib

ENV = os.environ
NAME, DATA = ENV.get("CLUSTER_HOSTNAME", socket.gethostname()), pathlib.Path(ENV["PERSISTENCE_DATA_PATH"])
IS_ALONE = ENV.get("RAFT_FORCE_ONE_NODE_RECOVERY") == "true"
IS_UNLINKED = "LAB_UNLINKED" in ENV and "RAFT_JOIN" not in ENV
MEMBERS = [NAME] if IS_ALONE or IS_UNLINKED else ENV["LAB_MEMBERS"].split(",")
ADDRESS = f"{socket.gethostbyname(socket.gethostname())}:8300"
RAFT, LOCK = DATA / "raft/raft.db", threading.Lock()
state = json.loads(RAFT.read_text()) if RAFT.exists() else None
HAS_RBAC = ENV.get("AUTHORIZATION_RBAC_ENABLED") == "true"
IS_ASYNC = ENV.get("ASYNC_INDEXING") == "true"
IS_FILL_CANCELLED = "LAB_SLOW" in ENV and "ASYNC_REPLICATION_PROPAGATION_TIMEOUT" not in ENV
VOTERS = ENV.get("LAB_VOTERS", "").split()
STATIC_USERS = dict(zip(ENV.get("AUTHENTICATION_APIKEY_ALLOWED_KEYS", "").split(","), ENV.get("AUTHENTICATION_APIKEY_USERS", "").split(",")))
BUILT_IN = {"admin": ["read_data", "delete_data"], "viewer": ["read_data"]}
REPAIRING_READS = []
CONFLICT = 'cannot achieve consistency level "{}": read repair error: conflict: object has been deleted on another replica'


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


def store(name, shard, one, is_batch=False):
    if name not in state["classes"]: return
    with LOCK, (folder(name, shard) / "segment.db").open("a") as file: file.write(json.dumps(one) + "\n")
    # A batch flushes the log of the index too early; only an orderly stop writes the rest.
    if IS_ASYNC or is_batch and one["id"][0] in "0123":
        with LOCK, (DATA / name.lower() / shard / ("queue" if IS_ASYNC else "unflushed")).open("a") as file: file.write(one["id"] + "\n")


def propagate(name, shard, one):
    store(name, shard, one)
    if IS_FILL_CANCELLED and name in state["classes"] and one["id"][0] in "0123":
        with LOCK, (DATA / name.lower() / shard / "unindexed").open("a") as file: file.write(one["id"] + "\n")


def ids_in(name, shard, kind):
    with LOCK: return [id for path in DATA.glob(f"{name.lower()}/{shard}/{kind}") for id in path.read_text().split()]


def work_off_queues():
    while True:
        time.sleep(3)
        with LOCK:
            for path in DATA.glob("*/*/queue"): path.unlink()


def unindexed(name, shard):
    """No rebuild finds the objects in `uninverted`, which the lab writes."""
    return [id for kind in ("unindexed", "queue", "uninverted") for id in ids_in(name, shard, kind)]


def status(name, shard):
    queue = len(ids_in(name, shard, "queue")) * IS_ASYNC
    return {"class": name, "name": shard, "loaded": True, "compressed": (DATA / name.lower() / shard / "compressed").exists(), "vectorIndexingStatus": "INDEXING" if queue else "READY", "vectorQueueLength": queue}


def compress(name, shard): (folder(name, shard).parent.parent / "compressed").touch()


def rebuild(name, shard):
    """Searches find nothing until the index is whole."""
    if not IS_ASYNC: raise Refusal(501, "async indexing is not enabled")
    if NAME not in shards(name).get(shard, []): raise Refusal(404, "shard not found")
    if state["classes"][name]["settings"].get("vectorIndexType", "hnsw") != "hnsw": raise Refusal(500, "vector index is not hnsw")
    ids, place = read(name, shard), DATA / name.lower() / shard
    with LOCK:
        (place / "queue").write_text("".join(f"{id}\n" for id in ids))
        for kind in "unindexed", "compressed": (place / kind).unlink(missing_ok=True)


def register(leader, kind, name, entry):
    if leader == state["leader"]: state.setdefault(kind, {})[name] = entry; save()


def announce(kind, name, entry):
    """Gives a user, a role or an alias to all nodes of this cluster."""
    for node in states(): ask(node, "register", state["leader"], kind, name, entry)


def define(leader, name, collection):
    if not state or leader != state["leader"]: return
    if collection: state["classes"][name] = collection
    elif state["classes"].pop(name, None):
        os.system(f"rm -rf '{DATA / name.lower()}'")
        # A RAFT log still names a deleted collection.
        state.setdefault("log", []).append({"class": name})
    save()


INTERNAL = {"state": lambda: state, "read": read, "store": store, "propagate": propagate, "define": define, "unindexed": unindexed, "register": register, "status": status, "compress": compress}


def state_of_the_joined_node():
    """None unless its container runs."""
    try: address = socket.gethostbyname(ENV["CLUSTER_JOIN"].split(":")[0])
    except (KeyError, OSError): return None
    while True:
        try:
            if found := json.load(urllib.request.urlopen(f"http://{address}:8080/internal/state", b"[]", timeout=10)): return found
        except OSError: time.sleep(0.3)


def join():
    global state
    if IS_UNLINKED and not IS_ALONE:
        if joined := state_of_the_joined_node(): state = joined; (DATA / "merged").touch()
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
    settings |= {"replicationConfig": {"asyncEnabled": False, "deletionStrategy": "NoAutomatedResolution", "factor": factor} | settings.get("replicationConfig", {}), "shardingConfig": {"desiredCount": count, "actualCount": count}}
    change(name, {"settings": settings, "shards": {secrets.token_hex(6): [MEMBERS[(n + k) % len(MEMBERS)] for k in range(factor)] for n in range(count)}})
    return settings


def shards(name):
    if name not in state["classes"]: raise Refusal(404, f"class {name} not found")
    return state["classes"][name]["shards"]


def write(one, is_batch=False, created=None):
    name, now = one["class"], 0 if is_batch and "deleted" in one else int(time.time() * 1000)
    if name not in state["classes"]: create({"class": name, "properties": [{"name": key, "dataType": ["text"], "tokenization": "word"} for key in one["properties"]]})
    shard = list(shards(name))[zlib.crc32(one["id"].encode()) % len(shards(name))]
    one = {key: one[key] for key in ("class", "id", "properties", "vector", "deleted") if key in one} | {"creationTimeUnix": created or now, "lastUpdateTimeUnix": now}
    for node in shards(name)[shard]:
        if node not in absent_nodes(): ask(node, "store", name, shard, one, is_batch)
    return one


def merge(name, id, edit, has_one_time):
    """Edits the properties of each replica's own copy; the last replica has the latest clock."""
    now = int(time.time() * 1000)
    for shard, holders in shards(name).items():
        for number, node in enumerate(holders):
            if node in absent_nodes() or "properties" not in (own := ask(node, "read", name, shard).get(id, {})): continue
            properties = {key: value for key, value in edit(own["properties"]).items() if value is not None}
            ask(node, "store", name, shard, own | {"properties": properties, "lastUpdateTimeUnix": now + number * (not has_one_time)})


def add_reference(item):
    name, id, key = item["from"].split("/")[-3:]
    merge(name, id, lambda own: own | {key: own.get(key, []) + [{"beacon": item["to"]}]}, has_one_time=False)
    return {"result": {"status": "SUCCESS"}}


def absent_nodes():
    """The replicas that miss writes; the lab names them in a file."""
    return (DATA / "absent").read_text().split() if (DATA / "absent").exists() else []


def withheld(name):
    """The stored objects that the listing of a temporary node leaves out; the lab names them in a file."""
    return ids_in(name, ".", "withheld") if IS_ALONE else []


def listing(name):
    found = [one for shard, holders in shards(name).items() for one in ask(NAME if NAME in holders else holders[0], "read", name, shard).values() if "deleted" not in one]
    return sorted(found, key=lambda one: one["id"])


def versions(name, id, nodes):
    return [one for shard, holders in shards(name).items() for node in holders if node in nodes and (one := ask(node, "read", name, shard).get(id))]


def refuse_conflict(name, id, level, prefix=""):
    if level not in ("QUORUM", "ALL") or name not in state["classes"]: return
    if is_conflict(name, versions(name, id, MEMBERS)): raise Refusal(500, prefix + CONFLICT.format(level))


def is_conflict(name, found):
    is_automatic = state["classes"][name]["settings"]["replicationConfig"].get("deletionStrategy") == "TimeBasedResolution"
    return not is_automatic and 0 < sum("deleted" in one for one in found) < len(found)


def newest(name, id, query):
    level = "ONE" if "node_name" in query else query.get("consistency_level", "QUORUM")
    refuse_conflict(name, id, level, f"repo: object by id: search index {name.lower()}: ")
    if level != "ONE":
        REPAIRING_READS.append(id)
        fill(name, only=id)
    # Unless a replica is named, or one has a delete, any of them answers.
    found = versions(name, id, MEMBERS)
    if "node_name" in query or level == "ONE" and any("deleted" in one for one in found): found = versions(name, id, [query.get("node_name", NAME)])
    best = max(found, key=lambda one: one["lastUpdateTimeUnix"], default=None)
    if not best or "deleted" in best: raise Refusal(404, "")
    return best


def fill(name, only=None):
    """What async replication or a read at ALL does, for all objects or for one."""
    for shard, holders in shards(name).items():
        held = {node: ask(node, "read", name, shard) for node in holders}
        best = {one["id"]: one for one in sorted((one for own in held.values() for one in own.values()), key=lambda one: one["lastUpdateTimeUnix"])}
        for id in best:
            if only not in (None, id) or is_conflict(name, [own[id] for own in held.values() if id in own]): continue
            for node, own in held.items():
                if id not in own or own[id]["lastUpdateTimeUnix"] < best[id]["lastUpdateTimeUnix"]: ask(node, "propagate", name, shard, best[id])


def replicate():
    while True:
        time.sleep(0.3)
        for name, one in list((state or {}).get("classes", {}).items()):
            try: one["settings"]["replicationConfig"]["asyncEnabled"] and fill(name)
            except Refusal: pass


def digests(name, shard, ids):
    own = read(name, shard)
    return [{"ID": id, "Version": 0, "UpdateTime": own.get(id, {}).get("lastUpdateTimeUnix", 0), "Err": "", "Deleted": "deleted" in own.get(id, {})} for id in ids]


def dead_entries(name, prefix):
    """Up to 70 % of all ids that were ever written."""
    ids = [id for shard, holders in shards(name).items() for id in ask(NAME if NAME in holders else holders[0], "read", name, shard) if id.startswith(prefix)]
    return math.ceil(len(ids) * (0.7, 0.2, 0.45)[ord(NAME[-1]) % 3])


def graphql(query):
    verb, name = re.search(r"(Aggregate|Get) *\{ *(\w+)", query).groups()
    if "consistencyLevel:ALL" in query: fill(name)
    prefix, after = ("".join(re.findall(pattern, query)) for pattern in (r'valueText:"([^"*]*)\*"', r'after:"([^"]*)"'))
    found, surplus = [one for one in listing(name) if one["id"].startswith(prefix) and one["id"] > after], 0
    if "nearObject" in query or "nearVector" in query:
        missing = {id for shard, holders in shards(name).items() for id in ask(NAME if NAME in holders else holders[0], "unindexed", name, shard)}
        found = [one for one in found if "vector" in one and one["id"] not in missing]
    else: surplus = dead_entries(name, prefix)
    if "valueText" in query:
        unfiltered = ids_in(name, ".", "unfiltered")
        found = [one for one in found if one["id"] not in unfiltered]
        if surplus and verb == "Get": found = found[:1] + found
    for limit in re.findall(r"(?:objectLimit|limit):(\d+)", query): found = found[:int(limit)]
    rows = [{"meta": {"count": len(found) + surplus}}] if verb == "Aggregate" else [{"_additional": {"id": one["id"]}} for one in found]
    return {"data": {verb: {name: rows}}}


def roles_of(user, own): return own.get("assigned", {}).get(user, [])


def access(method, path, body):
    """The requests about users, roles and aliases; the leader answers them."""
    led = ask(state["leader"], "state") if state["leader"] != NAME else state
    users, roles = led.get("users", {}), led.get("roles", {})
    match method, path:
        case "GET", ["authz", "roles"]: return [{"name": name, "permissions": []} for name in BUILT_IN if HAS_RBAC] + list(roles.values())
        case "GET", ["authz", "roles", role, "user-assignments"]: return [{"userId": user, "userType": "db_user" if user in users else "db_env_user"} for user in led.get("assigned", {}) if role in roles_of(user, led)]
        case "POST", ["authz", "roles"] if body["name"] in roles: raise Refusal(409, f"role with name {body['name']} already exists")
        case "POST", ["authz", "roles"]: return announce("roles", body["name"], body)
        case "GET", ["users", "db"]: return [{key: one[key] for key in one if key != "key"} | {"roles": roles_of(name, led)} for name, one in users.items()]
        case "POST", ["users", "db", name] if name in users: raise Refusal(409, f"user '{name}' already exists")
        case "POST", ["users", "db", name]:
            key = "k00" + secrets.token_hex(8)
            announce("users", name, {"active": True, "apiKeyFirstLetters": "k00", "createdAt": str(time.time()), "dbUserType": "db_user", "key": key, "userId": name})
            return {"apikey": key}
        case "POST", ["authz", "users", name, "assign"]: return announce("assigned", name, roles_of(name, led) + body["roles"])
        case "GET", ["aliases"]: return {"aliases": list(led.get("aliases", {}).values())}
        case "POST", ["aliases"]: announce("aliases", body["alias"], body); return body
    raise Refusal(404, f"path /v1/{'/'.join(path)} was not found")


def own_info(user):
    """What a key may do, by this node's own state."""
    def permissions(role): return [{"action": action} for action in BUILT_IN[role]] if role in BUILT_IN else state["roles"][role]["permissions"]
    return {"username": user, "roles": [{"name": role, "permissions": permissions(role)} for role in roles_of(user, state)]}


def respond(method, path, query, body, authorization):
    if path[0] == "internal": return INTERNAL[path[1]](*body)
    if path[:2] == ["replicas", "indices"]: return digests(path[2], path[4], body)
    if path == ["debug", "index", "rebuild", "vector"]: return rebuild(query["collection"], query["shard"])
    path = path[1:]
    if path == [".well-known", "live"]: return {}
    if not state: raise Refusal(503, "no leader")
    if HAS_RBAC and path[0] != ".well-known":
        user = (STATIC_USERS | {one["key"]: name for name, one in state.get("users", {}).items()}).get((authorization or "").removeprefix("Bearer "))
        if not user: raise Refusal(401, "unauthorized: invalid api key: invalid token")
        if path == ["users", "own-info"]: return own_info(user)
        if user != ENV["AUTHORIZATION_RBAC_ROOT_USERS"]: log("authorization denied"); raise Refusal(403, "rbac: authorization, forbidden action")
    if path[0] in ("authz", "users", "aliases"): return access(method, path, body)
    match method, path:
        case "GET", ["replication", "sharding-state"] if HAS_RBAC: raise Refusal(403, f"rbac: invalid domain: {query['collection']}")
        case "GET", [".well-known", "ready"] if VOTERS and len(set(VOTERS) & set(states())) * 2 <= len(VOTERS): raise Refusal(503, "no leader")
        case "GET", [".well-known", "ready"]: return {}
        case "GET", ["meta"]: return {"version": ENV.get("LAB_VERSION", "1.32.5"), "modules": {}}
        case "GET", ["cluster", "statistics"]:
            found = states()
            def voters(leader): return [{"id": node, "address": own.get("addresses", {}).get(node, ""), "suffrage": 0} for node, own in found.items() if own["leader"] == leader] + [{"id": node, "address": "", "suffrage": 0} for node in VOTERS if node not in found]
            return {"statistics": [{"name": node, "status": "HEALTHY", "ready": True, "isVoter": True, "leaderId": own["leader"], "leaderAddress": f"{'alone' if IS_ALONE else own['leader']}:8300", "raft": {"state": "Leader" if own["leader"] == node else "Follower", "latestConfiguration": voters(own["leader"])}} for node, own in found.items()]}
        case "GET", ["nodes", *names]:
            def held(node, own): return [ask(node, "status", name, shard) for name, one in own["classes"].items() for shard, holders in one["shards"].items() if node in holders and name in (names or [name])]
            return {"nodes": [{"name": node, "status": "HEALTHY", "version": "1.32.5", "shards": held(node, own)} for node, own in states().items()]}
        case "GET", ["replication", "sharding-state"]: return {"shardingState": {"collection": query["collection"], "shards": [{"shard": shard, "replicas": holders} for shard, holders in shards(query["collection"]).items()]}}
        case "GET", ["schema"]: return {"classes": [one["settings"] for one in state["classes"].values()]}
        case "GET", ["schema", name] if name in state["classes"]: return state["classes"][name]["settings"]
        case "GET", ["schema", name, "shards"]: return [{"name": shard, "status": ask(holders[0], "status", name, shard)["vectorIndexingStatus"], "vectorQueueSize": 0} for shard, holders in shards(name).items()]
        case "POST", ["schema"]: return create(body)
        case "PUT", ["schema", name]:
            change(name, {"settings": body, "shards": shards(name)})
            if body["replicationConfig"]["asyncEnabled"]: fill(name)
            for shard, holders in shards(name).items():
                for node in holders if "pq" in body["vectorIndexConfig"] else []: ask(node, "compress", name, shard)
            return body
        case "DELETE", ["schema", name]: change(name, None); return {}
        case "POST", ["objects"]: refuse_conflict(body["class"], body["id"], query.get("consistency_level")); return write(body)
        case "PUT", ["objects", name, id]: return write(body, created=newest(name, id, query)["creationTimeUnix"])
        case "PATCH", ["objects", name, id]: return merge(name, id, lambda own: own | body["properties"], has_one_time=True)
        case "POST", ["batch", "references"]: return [add_reference(item) for item in body]
        case "DELETE", ["objects", name, id]: return write({"class": name, "id": id, "deleted": True})
        case "DELETE", ["batch", "objects"]:
            where = body["match"]["where"]
            ids = where.get("valueTextArray") or [where["valueText"]]
            for id in ids: write({"class": body["match"]["class"], "id": id, "deleted": True}, is_batch=True)
            return {"results": {"failed": 0, "matches": len(ids), "successful": len(ids)}}
        case "GET", ["lab", "repairing-reads"]: return REPAIRING_READS
        case "POST", ["batch", "objects"]: return [write(one, is_batch=True) | {"result": {"status": "SUCCESS"}} for one in body["objects"]]
        case "GET", ["objects"]: return {"objects": [one for one in listing(query["class"]) if one["id"] > query.get("after", "") and one["id"] not in withheld(query["class"])][:int(query["limit"])]}
        case "GET", ["objects", name, id]: return newest(name, id, query)
        case "POST", ["graphql"]: return graphql(body["query"])
    raise Refusal(404, f"path /v1/{'/'.join(path)} was not found")


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_): pass

    def do_GET(self):
        url, body = urllib.parse.urlsplit(self.path), self.rfile.read(int(self.headers.get("content-length", 0)))
        try: status, reply = 202 if url.path.startswith("/debug") else 200, respond(self.command, url.path.strip("/").split("/"), dict(urllib.parse.parse_qsl(url.query)), json.loads(body or "null"), self.headers.get("authorization"))
        except Refusal as refusal: status, reply = refusal.args[0], {"error": [{"message": refusal.args[1]}]}
        data = json.dumps(reply, separators=(",", ":")).encode()
        self.send_response(status); self.send_header("Content-Length", str(len(data))); self.end_headers(); self.wfile.write(data)
    do_POST = do_PUT = do_PATCH = do_DELETE = do_GET


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128


def stop(*_):
    LOCK.acquire()
    for path in DATA.glob("*/*/unflushed"): path.unlink()
    # The lab names in `late` the objects that stand for writes just before the stop.
    for path in DATA.glob("*/*/late") if IS_ASYNC else []: path.rename(path.with_name("queue"))
    log("closing raft-rpc server ...")
    os._exit(0)


for path in DATA.glob("*/*/unflushed"): path.rename(path.with_name("unindexed"))
for path in DATA.glob("*/*/lsm/objects/segment.db"):
    text = path.read_text()
    if '"deleted"' in text: path.write_text(re.sub(r'("deleted".*"lastUpdateTimeUnix": )\d+', r"\g<1>0", text))
BEGAN = time.monotonic()
print(json.dumps({"address": ADDRESS, "level": "info", "msg": "tcp transport"}), flush=True)
def log(text): print(json.dumps({"action": "restapi_management", "level": "info", "msg": text}), flush=True)
def shut_down(*received): log("Shutting down... "); stop(*received)
log("Serving weaviate at http://[::]:8080")
signal.signal(signal.SIGTERM, shut_down)
if IS_ALONE or IS_UNLINKED: join()
if IS_UNLINKED and state["leader"] == NAME: print('{"action":"raft","level":"info","msg":"election won","tally":1,"term":2}', flush=True)
server = Server(("", 8080), Handler)
if not IS_ALONE and not IS_UNLINKED: threading.Thread(target=join, daemon=True).start()
if "LAB_SYNC" in ENV and "ASYNC_REPLICATION_DISABLED" not in ENV: threading.Thread(target=replicate, daemon=True).start()
if IS_ASYNC: threading.Thread(target=work_off_queues, daemon=True).start()
if ENV.get("GO_PROFILING_DISABLE") != "true": threading.Thread(target=Server(("127.0.0.1", int(ENV.get("GO_PROFILING_PORT", 6060))), Handler).serve_forever, daemon=True).start()
threading.Thread(target=Server(("", 7947), Handler).serve_forever, daemon=True).start()
server.serve_forever()
