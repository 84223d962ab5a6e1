"""A compose project of Weaviate nodes in one process, for following remedies without a server.

Volumes are temporary folders, and a container's programs run in them. Each node answers on a port
of its own that the system chooses. `Stack.changes` lists in order what the commands changed.
"""
import http.server, json, os, pathlib, re, shlex, shutil, socket, socketserver, subprocess, tempfile, threading, urllib.parse
import yaml

DATA = "/var/lib/weaviate"
FILES = "raft/raft.db article/a/lsm/objects/1.db article/b/lsm/objects/2.db article/a/main.hnsw.commitlog.d/1".split()
PROGRAMS = {
    # The engine decides what a call does; a container's program runs here, with the caller's streams.
    # A repair makes hundreds of calls, so this is a shell script: Python takes ten times as long to start.
    "docker": r"""#!/bin/bash
exec 9<>"/dev/tcp/127.0.0.1/$ENGINE_PORT"
printf '%s\0' $# "$@" >&9
IFS= read -r -d '' reply <&9
exec 9>&-
eval "${reply:-exit 125}" """,
    "df": '#!/bin/sh\nprintf "Filesystem\\n%s\\n" "${DISK:-/dev/sda 9000000 0 9000000 0% /}"',
    "wget": '#!/bin/sh\nfor url; do :; done; docker debug "$NODE" "$url"',
    "sudo": '#!/bin/sh\ndocker sudo "$1" "$2" "$3"',
    # Waits of a shell pass at once.
    "sleep": "#!/bin/sh",
    "date": '#!/bin/sh\nn=$(($(cat "$HOME/clock" 2>/dev/null || echo 1800000000) + 10)); echo $n | tee "$HOME/clock"',
}


def shell_text(reply):
    """The commands with which `docker` carries out a reply of the engine."""
    if "run" in reply: return shlex.join(["exec", "env", *(f"{name}={value}" for name, value in reply["env"].items()), *reply["run"]])
    return f"printf %s {shlex.quote(reply.get('out', ''))}; exit {reply.get('status', 0)}"


class Store:
    """Collections and objects, each object as (title, update time)."""

    def __init__(self, objects, factor):
        self.schema, self.objects = {}, {}
        for name, own in objects.items(): self.add(name, own, factor)

    def add(self, name, objects, factor, is_async=False):
        self.schema[name] = {"class": name, "vectorizer": "none", "properties": [{"name": "title", "dataType": ["text"]}], "replicationConfig": {"factor": factor, "asyncEnabled": is_async}}
        self.objects[name] = {f"0000000{n}-0000-4000-8000-000000000000": value for n, value in objects.items()}

    def shown(self, name, id):
        title, time = self.objects[name].get(id, ("counted", 500))
        return {"class": name, "creationTimeUnix": time, "id": id, "lastUpdateTimeUnix": time, "properties": {"title": title}, "vector": [1, 2]}


class Stack:
    """`state` says what is wrong; its keys are the attributes with a default below."""
    tmpfs = full = alone = down = ()   # services
    stale = unindexed = ()      # services with old versions of objects, or an empty vector index
    joining = stays_full = read_only = unreadable = split = False
    was_split = False           # whether the nodes follow several leaders until the first change
    has_gossip = True           # whether the statistics of a node list the others
    image = None                # that of the containers, if the compose file has another
    has_images = True
    has_lone_shard = False      # whether only the first node has shard b, until replicas are filled
    version = None              # that of /v1/meta
    leader_host = "cluster"     # tells two clusters apart
    taken = ()                  # services whose port another program has
    silent = ()                 # services that run, and do not answer
    deleted = ()                # services that have deleted the objects of Article, which the others still hold
    closed_data_ports = ()      # services that do not tell what they have deleted
    enlarged = False            # whether a full tmpfs gets room
    emptied = False             # whether the volumes start empty
    room, factor, fails, content = 9000, 3, None, "objects"
    collections = ()            # beside those of the recording
    empty = ()                  # folders in volumes
    counts = {}                 # by service, its objects of Article; None where a node cannot count
    old = {}                    # by service, the objects in before-repair
    owner, copy = "node1", "READY"
    plain = False               # whether the containers were made by `docker run`, without a project
    keys = {}                   # by service, the only API key that the node accepts
    flags = ""                  # added to each call of logtriage
    waives_snapshot = True      # this engine cannot take one; Tests/EndToEnd/cluster/cluster-lab does
    variables = {}              # the environment of the user's shell

    def __init__(self, recording, program, edits=(), files=(), **state):
        vars(self).update(state)
        self.base = tempfile.TemporaryDirectory()
        self.home = pathlib.Path(shutil.copytree(recording, f"{self.base.name}/stack", ignore=shutil.ignore_patterns("truth.json", "json-file", "compose-logs.txt")))
        self.changes, self.output, self.servers, self.held, self.open = [], "", [], {}, {}
        self.reserved, self.listening = {}, {}
        self.lock, self.stores, self.parsed = threading.RLock(), {}, {}
        for names, old, new in edits: self.edit(names, old, new)
        self.cluster = Store({}, self.factor)
        for name in self.collections: self.cluster.add(name, {}, self.factor)
        is_async = "weaviate:1.39" in (self.home / "docker-compose.yaml").read_text()
        for path in self.home.glob("api/*/schema*.json"):
            for own in json.loads(path.read_text() or "{}").get("classes") or []:
                self.cluster.add(own["class"], {1: ("kept", 500)}, own["replicationConfig"]["factor"], is_async or own["replicationConfig"].get("asyncEnabled", False))
        # The volumes have files of this collection, which would otherwise be in no schema.
        if "Article" not in self.cluster.schema: self.cluster.add("Article", {}, 1)
        self.ports = {}
        self.mounts = {service: [{"Type": "volume", "Name": one["source"], "Destination": one.get("target")} for one in own["volumes"]] for service, own in self.config().items()}
        for service, settings in self.config().items():
            for port in settings["ports"][:1]:
                self.ports[service] = own = self.reserve(0, service)
                self.edit("docker-compose.yaml", rf"\b{port['published']}(?=:{port['target']}\b)", str(own))
                self.edit("inspect.json", rf'"HostPort": *"{port["published"]}"', f'"HostPort": "{own}"')
        self.inputs = [self.home / name for name in ("api", "logs", "inspect.json")] if self.plain else [self.home]
        self.containers = {own["Config"]["Labels"]["com.docker.compose.service"]: own for own in json.loads((self.home / "inspect.json").read_text())} if self.plain or self.keys else {}
        for service, own in self.containers.items():
            if self.plain: own["Name"], own["Config"]["Labels"] = f"/{service}", {}
            own["Config"]["Env"] += [f"{name}={value}" for name, value in self.authentication(service).items()]
        if self.containers: (self.home / "inspect.json").write_text(json.dumps(list(self.containers.values())))
        self.free_port = self.reserve_row()
        self.stopped, self.created = set(self.down), set(self.ports)
        for name in [f"{service}/{name}" for service in self.ports for name in FILES if not self.emptied] + list(files):
            path = self.home / "volumes" / name
            path.parent.mkdir(parents=True, exist_ok=True); path.write_text(self.content.get(name.split("/")[0], "objects") if isinstance(self.content, dict) else self.content)
        for name in self.empty: (self.home / "volumes" / name).mkdir(parents=True)
        (self.home / "bin").mkdir()
        waiver = '[ "$2" != set-aside ] || set -- "$@" --no-backup\n' * self.waives_snapshot
        wrapper = f'#!/bin/sh\n{waiver}exec "{program}" "$@" --timeout 4 {self.flags}'
        for name, text in {**PROGRAMS, "logtriage": wrapper}.items(): (self.home / "bin" / name).write_text(text + "\n"); (self.home / "bin" / name).chmod(0o755)
        self.serve_engine()
        self.seen = self.snapshot()

    def close(self):
        for server in self.servers: server.shutdown(); server.server_close()
        for _, holder in self.reserved.values(): holder.close()
        self.base.cleanup()

    def edit(self, names, old, new):
        for path in self.home.glob(names): path.write_text(re.sub(old, lambda _: new, path.read_text()))

    def authentication(self, service):
        """The settings of a node with a key; the first key in the list is a reader's."""
        if service not in self.keys: return {}
        return {"AUTHENTICATION_APIKEY_ENABLED": "true", "AUTHENTICATION_APIKEY_ALLOWED_KEYS": f"reader-key,{self.keys[service]}", "AUTHENTICATION_APIKEY_USERS": "reader,admin", "AUTHORIZATION_ADMINLIST_USERS": "admin"}

    def config(self):
        """The services as `docker compose config` gives them."""
        variables = dict(line.split("=", 1) for path in self.home.glob(".env") for line in path.read_text().splitlines() if "=" in line)
        services = {}
        for path in [self.home / "docker-compose.yaml", *self.home.glob("compose.override.yaml")]:
            text = re.sub(r"\$\{(\w+)(?::-([^}]*))?\}", lambda m: variables.get(m[1], m[2] or ""), path.read_text())
            if text not in self.parsed: self.parsed[text] = yaml.safe_load(text)
            for name, own in self.parsed[text]["services"].items():
                listed = own.get("environment") or {}
                environment = dict(entry.split("=", 1) for entry in listed) if isinstance(listed, list) else {key: str(value) for key, value in listed.items()}
                if name in services: services[name]["environment"].update(environment); continue
                ports = [{"published": str(port).split(":")[-2], "target": int(str(port).split(":")[-1])} for port in own.get("ports", []) if ":" in str(port)]
                volumes = [dict(zip(("source", "target"), volume.split(":"))) for volume in own.get("volumes", [])]
                services[name] = {"image": own.get("image", ""), "environment": environment | self.authentication(name), "ports": ports if "weaviate" in own.get("image", "") else [], "volumes": volumes}
        return services

    def run(self, command, stdin=subprocess.DEVNULL):
        """Runs shell text in the project's folder, and returns its exit status."""
        command = re.sub(r"\b18080\b", str(self.free_port), command)
        environment = {"PATH": f"{self.home}/bin:/usr/bin:/bin", "HOME": str(self.home), "ENGINE_PORT": str(self.engine_port), **self.variables}
        self.listen()
        result = subprocess.run(["sh", "-c", command], cwd=self.home, env=environment, stdin=stdin, capture_output=True, text=True, timeout=180)
        self.output += result.stderr + result.stdout
        self.note()
        return result.returncode

    # What changed

    def paths(self): return {str(path.relative_to(self.home / "volumes")) for path in self.home.glob("volumes/**/*")}

    def snapshot(self):
        files = {re.sub(r"(\.\d+)+(?=/|$)", ".N", path) for path in self.paths() if (self.home / "volumes" / path).is_file() and "/." not in path}
        files |= {re.sub(r"saved-(.*)\.tar", r"\1-data.tar", path.name) for path in self.home.glob("[!.]*.tar") if path.stat().st_size}
        files |= {f"schema of {service}" for service, port in self.ports.items() if (self.home / f"schema-{port}.json").exists()}
        return files | {f"{service} {name}={value}" for service, own in self.config().items() for name, value in own["environment"].items()}

    def note(self, *words):
        """Adds what changed in files since the last change, and then this change."""
        with self.lock:
            now = self.snapshot()
            gone, new, moves = sorted(self.seen - now), sorted(now - self.seen), []
            for old in list(gone):
                alike = [(len(os.path.commonprefix([old.split("/")[::-1], path.split("/")[::-1]])), path) for path in new if path.split("/")[0] == old.split("/")[0]]
                depth, path = max(alike, default=(0, ""))
                if not depth: continue
                gone.remove(old); new.remove(path)
                moves.append("move " + " to ".join(name.rsplit("/", depth - 1)[0] for name in (old, path)))
            self.changes += list(dict.fromkeys(moves)) + [f"gone {name}" for name in gone] + [f"new {name}" for name in new]
            self.seen = now
            if words: self.changes.append(" ".join(words))

    # The engine

    def serve_engine(self):
        stack = self

        class Handler(socketserver.StreamRequestHandler):
            def handle(self):
                received = b""
                while chunk := self.request.recv(65536):
                    received += chunk
                    count, *words = received.split(b"\0")
                    if len(words) > int(count): break
                reply = stack.docker([word.decode() for word in words[:-1]])
                stack.listen(); self.wfile.write(shell_text(reply).encode())
        engine = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler)
        self.engine_port = engine.server_address[1]
        self.start(engine)

    def start(self, server):
        self.servers.append(server)
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()

    def inside(self, service, words):
        if words[0] == self.fails: return {"status": 1}
        folder, settings = self.home / "volumes" / service, self.config().get(service, {})
        folder.mkdir(parents=True, exist_ok=True)
        use = "10000 0 100%" if service in self.full else f"1000 {self.room} 10%"
        environment = {**settings.get("environment", {}), "PERSISTENCE_DATA_PATH": str(folder), "NODE": service, "DISK": f"{'tmpfs' if service in self.tmpfs else '/dev/sda'} {max(10000, 1000 + self.room)} {use} /data"}
        return {"run": [re.sub(rf"{DATA}|(?<![\w/])/(data|old)\b", str(folder), word) for word in words], "env": environment}

    def docker(self, words):
        if words[0] == "compose":
            if self.plain: return {"status": 1}
            words = words[1:]
            while words[0] in ("-p", "-f", "--env-file", "--project-directory", "--profile", "--compatibility"): words = words[1 + (words[0] != "--compatibility"):]
        verb, rest, options = words[0], words[1:], {}
        while rest and rest[0].startswith("-"):
            takes = rest[0] in "--entrypoint --user --name -e --since --tail --format --filter --network -v --volumes-from --pull --label -t".split()
            options.setdefault(rest[0].split("=")[0], []).append(rest[1] if takes else rest[0]); rest = rest[1 + takes:]
        if "--help" in options: return {"out": "--pull\n"}
        if any(word.startswith("helper-") for word in words): return self.helper(words)
        if "logtriage.snapshot=" in "".join(words): return {"out": f"helper-{options.get('--volumes-from', rest)[0]}\n"} if verb == "run" else {}
        if verb == "container" and "-f" in rest: return {"out": "image\n"}
        if verb == "config": return {"out": json.dumps({"name": "shop", "services": self.config()})}
        if verb == "logs" and "--since" in options: return {"out": "attempting to join\n" * self.joining}
        if verb == "logs": return {"out": "".join(line for name in rest for path in self.home.glob(f"logs/{name}.log") for line in path.open() if re.search("no space|of index", line))}
        if verb == "ps" and self.plain: return {"out": "".join(f"{name}\n" for name in self.containers if name not in self.stopped and re.search(options["--filter"][0].removeprefix("name="), f"/{name}"))}
        if verb == "container" and self.plain: return {"out": json.dumps([self.with_data_port(self.containers[name] | self.state(name)) for name in rest[1:]])}
        if verb == "ps" and "--filter" in options: return {"out": "".join(name for name in [*self.open, "volume=shop_weaviate-data-1"] if options["--filter"][0].endswith(name))}
        if verb == "ps" and "--format" in options: return {"out": "".join(f"{name} {own['image']}\n" for name, own in self.config().items())}
        if verb == "ps": return {"out": "".join(f"{name}\n" for name in rest if "--all" in options or name not in self.stopped)}
        if verb == "pull": self.has_images = True
        if verb == "image": return {"status": int(not self.has_images)}
        if verb == "volume": return {"out": "".join(f"shop_weaviate-data-{n}\n" for n in (1, 2, 3))}
        if verb == "inspect": return {"out": "shop\n"}
        if verb == "container" and rest[1] in self.open: return {"out": json.dumps([{**self.state(rest[1]), "NetworkSettings": {"Ports": {"8080/tcp": [{"HostIp": "127.0.0.1", "HostPort": str(self.open[rest[1]][1])}]}}}])}
        if verb == "container": return {"out": json.dumps([{**self.with_data_port(self.state(rest[1])), "Config": {"Image": self.image, "Hostname": rest[1], "Env": [f"PERSISTENCE_DATA_PATH={DATA}"]}, "Mounts": self.mounts.get(rest[1], []) + [{"Destination": "/data", "Source": "/mount"}]}])}
        if verb == self.fails == "stop": return {"status": 1}
        if verb == "system": self.make_room()
        if verb in ("debug", "sudo"): self.note(verb, *rest); self.counts = {}
        if verb == "cp" and rest[-1] == "-": return {"run": ["tar", "-C", str(self.home), "-cf", "-", "ps.txt"], "env": {}}
        if verb == "exec":
            service = self.open[rest[0]][0] if rest[0] in self.open else rest[0]
            return {"status": 1} if service in self.stopped else self.inside(service, rest[1:])
        if verb == "run": return self.new_container(rest, options)
        if verb == "rm":
            for name in rest:
                if name in self.open: self.note("close", self.open.pop(name)[0])
                if name in self.held: self.note("release", self.held.pop(name))
        if verb in ("stop", "start", "restart", "up"): self.switch(verb, rest, options)
        return {}

    def helper(self, words):
        """The container through which the script of a snapshot reads and writes the volume of a node."""
        service, _, path = next(word for word in words if word.startswith("helper-")).removeprefix("helper-").partition(":")
        if words[0] == "exec": return self.inside(service, words[2:])
        if words[0] == "cp": return self.inside(service, ["tar", "-C", path] + (["-cf", "-", "."] if words[-1] == "-" else ["-xf", "-"]))
        return {}

    def make_room(self):
        if not self.stays_full and (self.enlarged or not self.tmpfs): self.full = ()

    def new_container(self, rest, options):
        # This stack has no network in which a placeholder could hold an address; Tests/EndToEnd/cluster/cluster-lab has one.
        if "--label" in options: return {"status": 1}
        rest = options.get("--volumes-from", rest[:1]) + rest[1:]
        if any(word.startswith("cp -a /old/.") for word in rest):
            if self.fails == "cp": return {"status": 1}
            self.note("copy", options["-v"][0]); return {}
        if "-v" in options: return self.inside(options["-v"][0].split(":")[0], options["--entrypoint"] + rest[1:])
        if "--name" in options:
            self.note("open", rest[0], "with", *options["-e"])
            self.open[options["--name"][0]] = rest[0], int(options["--publish"][0].split("=")[1].split(":")[-2] or self.reserve(0, None))
            self.stores.setdefault(rest[0], Store(self.old.get(rest[0], {"Article": {1: ("kept", 500)}}), self.factor))
            return {}
        if options["--entrypoint"] != ["sleep"] or self.fails == "sleep": return self.inside(rest[0], options["--entrypoint"] + rest[1:])
        self.note("hold", *rest); self.held[f"id-{rest[0]}"] = rest[0]; self.joining = False
        return {"out": f"id-{rest[0]}\n"}

    def switch(self, verb, services, options):
        # A node with an address is started alone first, and starting a running container changes nothing.
        if self.plain and verb == "start" and self.stopped.isdisjoint(services): return
        self.note(verb, *[option for option in options if option not in ("-d", "-t", "--pull", "--no-build")], *services)
        for service in services or list(self.config()):
            if verb == "up": self.created.add(service)
            (self.stopped.add if verb == "stop" else self.stopped.discard)(service)
            if verb == "restart" and service not in self.alone: self.alone = ()
            if verb == "up" and (self.home / "volumes" / service / "before-repair").exists():
                (self.home / "volumes" / service / "article/a").mkdir(parents=True, exist_ok=True)
            if verb == "restart" and self.cluster.schema.get("Article", {}).get("replicationConfig", {}).get("asyncEnabled"): self.counts = {}
            if verb == "up": self.read_only = False
            if verb != "start" and service in self.tmpfs and service not in self.held.values() and (verb != "up" or services):
                shutil.rmtree(self.home / "volumes" / service); (self.home / "volumes" / service).mkdir()

    # The nodes

    def reserve(self, port, service):
        """Keeps a port from other programs, without listening on it."""
        holder = socket.socket()
        holder.bind(("127.0.0.1", port)); holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.reserved[holder.getsockname()[1]] = service, holder
        return holder.getsockname()[1]

    def listen(self):
        """Listens on the ports of the nodes that run, and on no other."""
        with self.lock:
            wanted = {int(port["published"]) for name, own in self.config().items() for port in own["ports"] if name in self.created - self.stopped or name in self.taken}
            wanted = (wanted | {port for _, port in self.open.values()}) & set(self.reserved)
            for port in wanted - set(self.listening): self.listening[port] = self.serve(port, self.reserved[port][0])
            for port in set(self.listening) - wanted: self.listening[port].shutdown(); self.listening.pop(port).server_close()

    def state(self, service):
        """Whether a container runs and which ports it has, as `docker inspect` says it."""
        ports = {f"{port['target']}/tcp": [{"HostPort": port["published"]}] for port in self.config().get(service, {}).get("ports", [])}
        return {"Id": service, "State": {"Running": service not in self.stopped}, "HostConfig": {"PortBindings": ports}}

    def with_data_port(self, container):
        """A node answers the requests for its data port on the port of its API."""
        network = container.get("NetworkSettings", {})
        ports = [entry.split("=")[1] for entry in container.get("Config", {}).get("Env", []) if entry.startswith("CLUSTER_DATA_BIND_PORT=")] or [7947]
        bindings = {f"{port}/tcp": [{"HostIp": "127.0.0.1", "HostPort": str(self.ports.get(container["Id"], 0))}] for port in ports}
        return container | {"NetworkSettings": network | {"Ports": (network.get("Ports") or {}) | bindings}}

    def serve(self, port, service):
        stack = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def log_message(self, *_): pass
            def do_GET(self):
                body = self.rfile.read(int(self.headers.get("content-length", 0))).decode()
                with stack.lock: status, reply = stack.respond(service, self.server.server_port, self.command, urllib.parse.urlsplit(self.path), body, self.headers.get("authorization"))
                data = json.dumps(reply, separators=(",", ":")).encode() + b"\n"
                self.send_response(status); self.send_header("Content-Length", str(len(data))); self.end_headers(); self.wfile.write(data)
            do_POST = do_PUT = do_DELETE = do_GET
        self.start(http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler))
        return self.servers[-1]

    def reserve_row(self):
        """Takes three ports in a row, for temporary nodes and services that are added."""
        while True:
            first = self.reserve(0, None)
            try: self.reserve(first + 1, None); self.reserve(first + 2, None)
            except OSError: continue
            return first

    def respond(self, service, port, method, url, body, authorization):
        path, query = url.path.removeprefix("/v1/"), dict(urllib.parse.parse_qsl(url.query))
        config = {name: own for name, own in self.config().items() if own["ports"]}
        owner = next((name for name, own in self.open.values() if own == port), None)
        service = owner or service or next((name for name, own in config.items() if own["ports"][0]["published"] == str(port)), None)
        if not service or service in self.stopped or service in self.silent: return 503, {}
        store, who = (self.stores[owner], f"old {owner}") if owner else (self.cluster, service)
        names = [config[owner]["environment"]["CLUSTER_HOSTNAME"]] if owner else [own["environment"].get("CLUSTER_HOSTNAME", name) for name, own in config.items()]
        if path.startswith(".well-known"): return (503 if service in self.alone and not owner and path.endswith("ready") else 200), {}
        if path.endswith("/_digest"): return (500, {}) if service in self.closed_data_ports else (200, self.digests(service, path.split("/")[3], path.split("/")[5], json.loads(body)))
        if service in self.keys and authorization != f"Bearer {self.keys[service]}": return 401, {"code": 401, "message": "unauthorized: invalid api key"}
        if path == "cluster/statistics" and not self.has_gossip: return 200, {"statistics": []}
        if path == "cluster/statistics": return 200, {"statistics": [{"name": name, "status": "HEALTHY", "raft": {"state": "Follower"}, "leaderAddress": f"{owner or self.leader_host}:8300", "leaderId": name if self.split or self.was_split and not self.changes else names[-1]} for name in names]}
        if path.startswith("nodes"):
            def shards(node): return [{"class": name, "name": shard, "vectorIndexingStatus": "READONLY" if self.read_only and shard == "a" else "READY"} for name in store.schema for shard in self.shards(owner, node, name)]
            return 200, {"nodes": [{"name": name, "shards": shards(name), "status": "HEALTHY"} for name in names]}
        if path == "meta" and self.version: return 200, {"version": self.version}
        if path == "graphql": return self.graphql(store, service, owner, body)
        if path == "replication/replicate/list": return 200, [{"collection": "Article", "status": {"state": self.copy}}]
        if path == "replication/sharding-state" and owner: return 404, {}
        if path == "replication/sharding-state": return (200, {"shardingState": {"shards": [{"replicas": [self.owner], "shard": "a"}]}}) if self.owner else (404, {})
        if method == "DELETE" and path == "batch/objects":
            match = json.loads(body)["match"]
            self.note(method, path, match["class"], match["where"]["valueText"], "through", who)
            del store.objects[match["class"]][match["where"]["valueText"]]
            self.deleted = ()
            return 200, {"results": {"failed": 0, "matches": 1, "successful": 1}}
        if path == "batch/objects" or path.startswith("objects") and method != "GET":
            objects = json.loads(body).get("objects") or [json.loads(body)]
            for one in objects:
                self.note("write", one["class"], one["id"][7], one["properties"]["title"], "through", who)
                store.objects[one["class"]][one["id"]] = one["properties"]["title"], 9000
            if path != "batch/objects": return 200, store.shown(one["class"], one["id"])
            return 200, [{"id": one["id"], "result": {"status": "SUCCESS"}} for one in objects]
        if method != "GET": return self.write(store, who, method, path, json.loads(body or "{}"), config)
        if path == "schema": return 200, {"classes": list(store.schema.values())}
        if path.removeprefix("schema/") in store.schema: return 200, store.schema[path.removeprefix("schema/")]
        if path == "objects":
            name = query["class"]
            if owner and self.unreadable and store.schema[name]["replicationConfig"]["factor"] > 1: return 500, {"error": [{"message": "resolve node name to host"}]}
            if owner and not (self.home / "volumes" / owner / "before-repair" / name.lower()).exists():
                for shard in range(store.schema[name].get("shardingConfig", {}).get("desiredCount", 0)): (self.home / "volumes" / owner / "before-repair" / name.lower() / f"new{shard}").mkdir(parents=True)
            if service in self.stale and not owner: return 200, {"objects": [store.shown(name, id) | {"lastUpdateTimeUnix": 1, "properties": {"title": "stale"}} for id in sorted(store.objects[name]) if id > query.get("after", "")]}
            if not owner and name == "Article" and self.counts.get(service, 0) is None: return 500, {"error": [{"message": "closed"}]}
            return 200, {"objects": [store.shown(name, id) for id in self.ids(store, service, name) if id > query.get("after", "")][:int(query["limit"])]}
        parts = path.split("/")
        if parts[0] == "objects" and self.deleted and query.get("consistency_level") != "ONE" and "node_name" not in query: return 500, {"error": [{"message": "conflict: object has been deleted on another replica"}]}
        return (200, store.shown(*parts[1:])) if parts[0] == "objects" and parts[2] in store.objects.get(parts[1], {}) else (404, {})

    def digests(self, service, name, shard, ids):
        """All objects are in shard a, and a delete has no time."""
        held = self.ids(self.cluster, service, name) if shard == "a" else []
        return [{"ID": id, "Version": 0, "UpdateTime": self.cluster.shown(name, id)["lastUpdateTimeUnix"] if id in held else 0, "Err": "", "Deleted": shard == "a" and service in self.deleted} for id in ids]

    def shards(self, owner, node, name):
        """A temporary node serves the folders that it has."""
        if owner: return [path.name for path in self.home.glob(f"volumes/{owner}/before-repair/{name.lower()}/*")]
        return ["a", "b"] if node == "node1" or not self.has_lone_shard else ["a"]

    def ids(self, store, service, name):
        if service in self.deleted: return []
        if store is not self.cluster or name != "Article" or service not in self.counts: return sorted(store.objects.get(name, {}))
        return [f"{n + 1:08}-0000-4000-8000-000000000000" for n in range(self.counts[service] or 0)]

    def graphql(self, store, service, owner, body):
        name = re.search(r"(?:Aggregate|Get) *\{ *(\w+)", body)[1]
        ids = self.ids(store, service, name)
        if "Aggregate" in body:
            if not owner and name == "Article" and self.counts.get(service, 0) is None: return 200, {"errors": [{"message": "closed"}]}
            # As after updates and deletes, each node counts another number of dead entries.
            return 200, {"data": {"Aggregate": {name: [{"meta": {"count": len(ids) + 1 + 2 * (ord(service[-1]) % 3) if ids else 0}}]}}}
        first = "valueText" in body and not ("nearVector" in body and service in self.unindexed) or 'after:\\"\\"' in body
        if first and "consistencyLevel:ALL" in body: self.note("read at ALL", name, "through", service); self.counts, self.stale = {}, ()
        return 200, {"data": {"Get": {name: [{"_additional": {"id": id}} for id in ids if first]}}}

    def write(self, store, who, method, path, body, config):
        told = {key: body[key] for key in ("class", "replicationConfig", "shardingConfig", "status", "shard", "sourceNode", "targetNode", "type") if key in body}
        self.note(method, path, json.dumps(told, sort_keys=True), "through", who)
        if "/shards/" in path: self.read_only = False
        elif path == "replication/replicate": self.owner = body["targetNode"]
        elif method == "DELETE": name = path.split("/")[1]; del store.schema[name]; shutil.rmtree(self.home / "volumes" / who[4:] / "before-repair" / name.lower())
        elif "class" in body:
            store.schema[body["class"]] = body; store.objects.setdefault(body["class"], {})
            if method == "PUT": self.counts, self.has_lone_shard = {}, False
        return 200, body
