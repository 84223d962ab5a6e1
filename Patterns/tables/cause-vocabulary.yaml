# Findings and `{names}` that code provides, which `patterns check` accepts even if no built-in cause uses them.
- findings: [
    compose/container-not-recreated, compose/data-path-not-on-volume, container/log-unreadable,
    container/volume-handed-over, weaviate/api/counts-equal, weaviate/api/unauthorized,
    weaviate/other-cluster, container/start-dependency-failed, failure/unexplained,
    container/start-hook-failed, container/start-secret-unset]
- names: [
    service, services, container, image, node, port, endpoint, inner-port, data-path, user,
    written-user, volume, network, network-key, heap, memory-setting, memory-doubled, pids-setting,
    cpu-setting, fetcher, taken-inner-port, taken-port-moved, old-image, set-client-password,
    mount-target, mount-source, mount-read-only, read-only-root, closed-mounts, writer,
    changeable-path, mount-folder, mount-data, file-source, exec, logs, all-logs, start, start-all,
    stop, restart, up, up-all, recreate, rebuild, sql, redis-cli, listeners, compose, compose-file,
    "define:ready", "define:back", "define:count", "define:old", "define:adopt", "define:gather",
    "define:names", "cluster:guarded-up"]
- names: [
    weaviate.curl, weaviate.version, weaviate.endpoints, weaviate.nodes, weaviate.services,
    weaviate.ports, weaviate.pairs, weaviate.together, weaviate.count, weaviate.named,
    weaviate.first.service, weaviate.first.port, weaviate.free-port, weaviate.any.port,
    weaviate.data-path, weaviate.old-names, weaviate.with-damaged-store,
    weaviate.with-damaged-shards, weaviate.with-damaged-counts, weaviate.read-only, weaviate.alone,
    weaviate.missing, weaviate.aside, weaviate.aside.services, weaviate.aside.pairs,
    weaviate.kept.service, weaviate.kept.port, weaviate.majority.services, weaviate.sound.service,
    weaviate.sound.port, weaviate.sound.data-path, weaviate.single, weaviate.collections,
    weaviate.replicated, weaviate.unequal, weaviate.filled, weaviate.damaged.replicated,
    weaviate.damaged.files, weaviate.lost-voters, weaviate.all-voters, weaviate.all-count,
    weaviate.left.service, weaviate.left.node, weaviate.left.port, weaviate.left.volume,
    weaviate.left.image, weaviate.left.address, weaviate.addresses, weaviate.partial,
    weaviate.project, weaviate.old-container]
