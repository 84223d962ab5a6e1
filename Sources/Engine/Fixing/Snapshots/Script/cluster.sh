# The nodes of a cluster
#
# A starting node joins any leader that gossip shows it, and then loses its own collections. So separate clusters start
# one after the other. A snapshot's folder describes them in three files, which those of earlier releases lack:
# start-order has a line with the containers of each cluster, leaders has the number of those that had a leader, and
# collections has a line for each container.

variable_of() { inspect "$1" '{{range .Config.Env}}{{println .}}{{end}}' | sed -n "s/^$2=//p"; }
is_running() { [ "$(inspect "$1" '{{.State.Status}}')" = running ]; }
words() { say "$1" | tr ' ' '\n'; }
values_of() { grep -o "\"$1\":\"[^\"]*\"" | cut -d '"' -f 4; }

# ask NODE PATH [HEADER] prints a response of the API. The node's own keys do not leave its container.
ask() {
  port=$(inspect "$1" '{{range .Args}}{{.}} {{end}}' | sed -n 's/.*--port[ =]\([0-9][0-9]*\).*/\1/p')
  engine exec -e WEAVIATE_API_KEY "$1" sh -c 'unset http_proxy HTTP_PROXY; url=http://127.0.0.1:${1:-${PORT:-8080}}/v1/$2 IFS=,; set -f
    for key in $WEAVIATE_API_KEY $AUTHENTICATION_APIKEY_ALLOWED_KEYS; do
      wget -qO- -T 20 --header "$3" --header "Authorization: Bearer $key" "$url" && exit
    done
    wget -qO- -T 20 --header "$3" "$url"' sh "$port" "$2" "${3:-Accept: application/json}" 2> /dev/null
}

# Prints the names in one line: with `false` those of the node's own schema, and with `true` those of its leader's.
collections_of() {
  schema=$(ask "$1" schema "consistency: $2") || return
  say "$(say "$schema" | values_of class | LC_ALL=C sort -u | paste -s -d ' ' -)"
}

# Prints NAME LEADER for each member that gossip shows to a node. They are the objects at depth 2 of the response.
members_seen_by() {
  ask "$1" cluster/statistics | grep -oE '[{}]|"(name|leaderId)":"[^"]*"' | awk -F '"' '
    $0 == "{" { depth++ }
    depth == 2 && NF > 1 { member[$2] = $4 }
    $0 == "}" && depth-- == 2 { print member["name"], member["leaderId"]; split("", member) }'
}

name_in_gossip() { variable_of "$1" CLUSTER_HOSTNAME | grep . || inspect "$1" '{{.Config.Hostname}}'; }
joins_another() { [ -n "$(variable_of "$1" CLUSTER_JOIN)" ]; }

# Prints RANK CONTAINER LEADER for each running node. The ranks are 1 for a node that gossip has not linked with the
# one that it joins, 2 for that one, 3 for a linked node, and 4 for a node without a leader.
rank_nodes() {
  joined=$(for node in $members; do joins_another "$node" || name_in_gossip "$node"; done)
  for node in $members; do
    is_running "$node" || continue
    seen=$(members_seen_by "$node")
    leader=$(say "$seen" | awk -v name="$(name_in_gossip "$node")" '$1 == name { print $2 }')
    if [ -z "$leader" ]; then say "4 $node"
    elif ! joins_another "$node"; then say "2 $node $leader"
    elif say "$seen" | cut -d ' ' -f 1 | grep -qxF -e "$joined"; then say "3 $node $leader"
    else say "1 $node $leader"; fi
  done
}

# The same from the containers alone, with each node as a cluster. Releases that never look for a leader in gossip,
# and nodes that name their voters, have to find the node that they join.
guess_ranks() {
  for node in $members; do
    case $(inspect "$node" '{{.Config.Image}}') in
      *:1.2[0-9].* | *:1.30.* | *:1.31.[0-9] | *:1.31.1[0-6] | *:1.32.[0-9] | *:1.32.10 | *:1.33.0) rank=3 ;;
      *) rank=1 ;;
    esac
    [ -z "$(variable_of "$node" RAFT_JOIN)" ] || rank=3
    joins_another "$node" || rank=2
    say "$rank $node $node"
  done
}

as_start_order() {
  sort -s -k 1,1 | awk '!($3 in group) { order[++count] = $3; group[$3] = $2; next }
    { group[$3] = group[$3] " " $2 } END { for (n = 1; n <= count; n++) print group[order[n]] }'
}

count_leaders() { awk 'NF == 3 && !seen[$3]++ { count++ } END { print count + 0 }'; }

forget_present_cluster() { rm -f present-start-order present-leaders present-collections; }

describe_present_cluster() {
  forget_present_cluster
  ranks=$(rank_nodes)
  # Running nodes that do not answer may be any number of clusters.
  [ -z "$ranks" ] || [ "$(say "$ranks" | count_leaders)" != 0 ] || return 0
  say "$ranks" | count_leaders > present-leaders
  for node in $own; do ! found=$(collections_of "$node" false) || say "$node $found"; done > present-collections
  say "$ranks" | grep . | as_start_order > present-start-order
}

# Runs before a restore stops the nodes. The present data is saved in the folder $1.
record_cluster() {
  # A run that was killed after it had stopped nodes has seen more of them.
  [ -s stopped ] && [ ! -e restoring ] && [ "$(say "$own" | wc -w)" -lt "$(lines present-start-order | wc -w)" ] || describe_present_cluster
  [ ! -e present-start-order ] || for file in start-order leaders collections; do cp present-$file "$1/$file" || exit; done
}

# await_ready SECONDS NODE... fails if a node ends, or is not ready in time.
await_ready() {
  limit=$1 began=$(date +%s) shown=0
  shift
  for node in "$@"; do
    until ask "$node" .well-known/ready > /dev/null; do
      waited=$(($(date +%s) - began))
      is_running "$node" && [ "$waited" -lt "$limit" ] || return
      [ "$waited" -lt $((shown + 30)) ] || { say "after $waited s: $node is not ready yet"; shown=$waited; }
      sleep 1
    done
  done
}

placeholder_of() { say "logtriage-snapshot-$identity-for-$1"; }

# RAFT stores addresses, and the engine hands out the lowest free one. So idle containers take them in the order of
# the members, and each makes room when its node starts.
hold_addresses() {
  for node in "$@"; do
    network=$(inspect "$node" '{{range $name, $own := .NetworkSettings.Networks}}{{$name}} {{with $own.IPAMConfig}}{{.IPv4Address}}{{end}}{{end}}')
    case $network in 'host ' | *' '?* | '') continue ;; esac
    engine run -d --name "$(placeholder_of "$node")" --label "$label" --label com.docker.compose.project= --pull never \
      --no-healthcheck --network "${network% }" --entrypoint sleep "$(inspect "$node" '{{.Image}}')" 7200 > /dev/null 2>&1
  done
}

release_address() { engine rm -f -v "$(placeholder_of "$1")" > /dev/null 2>&1 || true; }

# Starts the stopped nodes, and adds those that do not start to $left. Before the files are replaced, the nodes are
# those of the present data.
start_cluster() {
  if [ -e restoring ]; then order_file=start-order; else order_file=present-start-order; fi
  if [ -e $order_file ]; then order=$(lines $order_file); else order=$(guess_ranks | as_start_order); fi
  former='' is_blocked=''
  hold_addresses "$@"
  for group in $order; do
    group=$(words "$group" | grep -xF -e "$*") || continue
    # A node that is only taken for a cluster may need the next one for its quorum.
    if [ ! -e $order_file ]; then await_ready 60 $former || true
    elif [ -z "$is_blocked" ]; then [ -z "$left" ] && await_ready 1800 $former || is_blocked=yes; fi
    for node in $group; do
      release_address "$node"
      if [ -n "$is_blocked" ]; then left="$left $node"; else start_each "$node"; fi
    done
    former=$group
  done
  for node in "$@"; do release_address "$node"; done
  [ -z "$is_blocked" ] || say "The other nodes were not started beside one that is not ready, since they could merge with it." >&2
}

recorded_collections() { awk -v name="$1" '$1 == name { $1 = ""; print substr($0, 2) }' collections; }

# Prints a line for each sign that the nodes are not the clusters of the snapshot.
find_differences() {
  for group in $(lines start-order); do
    of_group=$(for node in $(words "$group"); do recorded_collections "$node" | sed 's/^/: /'; done)
    for node in $(words "$group" | grep -xF -e "$(cut -d ' ' -f 1 collections)"); do
      recorded=$(recorded_collections "$node")
      if ! found=$(collections_of "$node" false); then say "$node does not list its collections"
      elif [ "$found" != "$recorded" ] || { found=$(collections_of "$node" true) && ! is_listed ": $found" "$of_group"; }; then
        say "$node has ${found:-no collection}, and had ${recorded:-none}"
      fi
    done
  done
  found=$(rank_nodes | count_leaders)
  [ "$found" -ge "$(cat leaders)" ] || say "the nodes have $found of the $(cat leaders) leaders that they had"
}

# A node that has just started lacks collections for some seconds.
compare_cluster() {
  await_ready 1800 $(head -n "$(cat leaders)" start-order 2> /dev/null | tr ' ' '\n') || fail "$node is not ready. Run logtriage to see why."
  for attempt in 1 2 3 4 5 6; do
    differences=$(find_differences)
    [ -n "$differences" ] || return 0
    [ $attempt = 6 ] || sleep 4
  done
  say "The files were restored, but the nodes are not as they were, and may have merged:" >&2
  say "$differences" | sed 's/^/  /' >&2
  fail "Keep the clients stopped. The snapshot is unchanged; to try again: sh $(quoted "$PWD/restore.sh")"
}

quoted() { for word in "$@"; do say "$word"; done | sed "/[^A-Za-z0-9_./:=-]/{ s/'/'\\\\''/g; s/.*/'&'/; }" | paste -s -d ' ' -; }

# Prints the command that starts the clients as they are, and makes those without a container.
client_start() {
  idle='' absent=''
  for service in $clients; do
    found=$(clients=$service; client_containers -a --filter label=com.docker.compose.oneoff=False)
    if [ -n "$found" ]; then idle=$idle$IFS$found; else absent=$absent$IFS$service; fi
  done
  say "${idle:+docker start $(quoted $idle)}${idle:+${absent:+ && }}${absent:+docker compose $(quoted $project_options) up -d --no-deps $(quoted $absent)}"
}

# Runs when the nodes have their files again, and have been started.
finish_cluster_restore() {
  forget_present_cluster
  if [ -s collections ]; then
    compare_cluster
    say "Restored. Each node has the collections that it had."
  else
    say "Restored. The collections of the nodes were not compared, because this snapshot does not list them."
  fi
  idle=$(for node in $members; do is_running "$node" || say "$node"; done | paste -s -d ' ' -)
  [ -z "$idle" ] || say "These nodes do not run: $idle. Run logtriage before you start them."
  [ "$(lines leaders | grep . || say 0)" -lt 2 ] || say "The nodes are separate clusters again; logtriage fix --apply repairs that."
  [ -n "$clients" ] || return 0
  say "The clients ($(say "$clients" | paste -s -d ' ' -)) stay stopped, since the saved state would lack their new writes. To start them:"
  say "  $(client_start)"
}
