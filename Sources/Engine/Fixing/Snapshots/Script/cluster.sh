# The nodes of a cluster

# Runs before a restore stops the nodes. The present data is saved in the folder $1.
record_cluster() { :; }

# Starts the stopped nodes, and adds those that do not start to $left.
start_cluster() { start_each "$@"; }

# Runs when the nodes have their files again, and have been started.
finish_cluster_restore() {
  idle=$(client_containers -a --filter status=exited --filter label=com.docker.compose.oneoff=False | paste -s -d ' ' -)
  [ -z "$idle" ] || say "These clients are still stopped: $idle"
}
