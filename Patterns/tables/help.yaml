# The prose of `logtriage COMMAND --help`, of the manual and of the completions. `summary` says what a
# command does in half a line, and `discussion` has paragraphs, which are wrapped when printed.
# Options are declared in Swift, in the command's `CommandSyntax`. `-h` shows `main-options` and the
# first three examples. An example must work in any project, so it names no file of this repository.

- command: analyze
  summary: diagnose logs, bundles, API responses and compose files
  main-options: [--since, --service, --output, --wait, --verbose, --timezone]
  discussion:
    - >-
      PATH is a folder, a bundle, a log file, a compose file, a folder of saved API responses, or -
      for a log on standard input. It can also be the name of a container, a service or a compose
      project; logtriage then reads its logs, state and settings.
    - >-
      Without PATH, logtriage reads piped input. If there is none, it analyses the compose project
      that docker compose would find: in the current folder or above it, or by -p and -f. If a
      service and a folder have the same name, the service is used; write NAME/ for the folder. You
      can omit the word analyze.
    - >-
      While a pipe stays open, a terminal shows the diagnosis whenever it changes; press Ctrl-C for
      the full report. If the lines are the current logs of the project in this folder, its files
      and container states are analysed too.
    - >-
      --since, --until, --service and --grep filter log lines. --until also leaves out later events,
      container states and files. A report that has left out lines says so, and does not call the
      stack healthy. A duration such as 10m counts back from the newest line in any log, or from
      now for running containers.
    - &zones >-
      Times are read and printed in UTC. For the time of this machine, add --timezone local, or set
      LOGTRIAGE_TIMEZONE=local. JSON always has UTC.
  examples:
    - logtriage analyze
    - docker compose logs -f | logtriage analyze
    - logtriage analyze --since 1h -o ticket.md
    - docker logs -t db 2>&1 | logtriage analyze
    - logtriage analyze shop-db-1
    - logtriage analyze logs/ docker-compose.yaml --format json
    - logtriage analyze logs/ --service db --since 10m --context 3
  statuses: &of-analysis
    0: nothing found
    1: something is broken or unexplained
    2: usage error
    3: an input was missing, unreadable or damaged

- command: baseline
  summary: save a healthy run's log templates for analyze --baseline
  discussion:
    - >-
      A baseline is a text file. It lists each log template (kind of line) with its count and times.
      For structured logs, it also describes the values of each field: true or false, the number of
      parts, or the error. It contains no variable values and no secrets. Each PATH counts as a
      separate run.
  examples:
    - logtriage baseline healthy.tar.gz -o good.baseline
  statuses: &of-templates
    0: success
    2: usage error
    3: an input was missing, unreadable or damaged

- command: cluster
  summary: query the nodes of a Weaviate cluster and compare them
  discussion:
    - >-
      Shows which node is the leader, which collections each node has, and how the nodes differ.
      Does not change the cluster.
    - >-
      Without --node or --saved, it queries the nodes whose REST port is published in the compose
      file. It uses the compose file in the current folder unless you pass --compose. You cannot
      pass an API key on the command line. The default timeout is 15 seconds per response.
  examples:
    - logtriage cluster
    - logtriage cluster --node a=http://10.0.0.1:8080 --node b=http://10.0.0.2:8080
    - logtriage cluster --saved bundle/ --format markdown
  statuses:
    0: nothing at or above the threshold
    1: problems found
    2: usage error
    3: a request was refused, or a response is missing or damaged

- command: cluster copy
  summary: copy the data of one node into a Weaviate cluster
  discussion:
    - >-
      Use this to recover data from a detached node, or to move collections. It creates missing
      collections and tenants, copies objects with their IDs and vectors, then references, then
      aliases. At the end it compares every object and every setting.
    - >-
      Pause all writes to the sources and the target while it runs. It deletes nothing, replaces
      older versions, and keeps what the cluster wrote later than the source. If you run it again it
      continues where it stopped, and objects that were deleted on the target come back.
    - >-
      All replicas must be running. Inactive tenants are activated while they are read. Roles and
      users are not copied. An object's creation and update times become the time of the copy, so
      name all sources in one command to let the newest version win.
  examples:
    - logtriage cluster copy --from localhost:18080 --to localhost:8080
    - logtriage cluster copy --from localhost:18080 --to localhost:8080 --yes
  statuses:
    0: the comparison found all of the sources' data in the cluster
    1: something differs, could not be seen or cannot be kept, or --yes was not given
    2: usage error
    3: the copy stopped early (run the same command again)

- command: cluster copy-credentials
  summary: give all nodes one node's cluster credentials
  discussion:
    - >-
      Sets CLUSTER_BASIC_AUTH_USERNAME and CLUSTER_BASIC_AUTH_PASSWORD in the compose file, without
      printing them. FILE.before undoes only this edit.
    - &repair-step >-
      `logtriage fix` prints this command where a repair needs it. Run it in the folder of the
      compose file, on the Docker host. You can run it again after a failure.
  examples:
    - logtriage cluster copy-credentials --yes node1
  statuses: &of-repair-step
    0: done, or there was nothing to do
    1: failed, or --yes was not given
    2: usage error
    3: interrupted

- command: cluster copy-raft
  summary: replace a damaged RAFT state by that of another node
  discussion:
    - The damaged state is kept as raft.broken. Do not change the schema while this runs.
    - *repair-step
  examples:
    - logtriage cluster copy-raft --from node1 --yes node2
  statuses: *of-repair-step

- command: cluster fill
  summary: make replicas catch up
  discussion:
    - >-
      Compares the properties and vectors of all objects on every replica. If they differ, it stops
      the clients, and repairs the replicas that are only behind. It then enables async replication
      permanently for these collections, unless ASYNC_REPLICATION_DISABLED is set, and compares
      again. Finally it does what `cluster rebuild-index` does.
    - >-
      Every other difference is a conflict. It saves all versions, and asks which nodes are right.
      --yes does not answer that question; --trust does. Name the nodes that stayed up: each object
      gets the version on which they agree. --conflicts decides only about missed deletes.
    - >-
      --restore brings back what a repair has deleted or overwritten, unless the object has changed
      since. With --trust, it writes the saved versions of those nodes.
    - *repair-step
  examples:
    - logtriage cluster fill --yes
    - logtriage cluster fill --yes --trust node1,node2
    - logtriage cluster fill --restore shop-conflicts-1 --yes
  statuses: *of-repair-step

- command: cluster load
  summary: unpack saved data into the volume of a node
  discussion:
    - >-
      Unpacks SERVICE-old.tar if it exists, else SERVICE-data.tar. It refuses if the folder holds a
      node's data or is on no volume, and if the archive is damaged. An interrupted run can be repeated.
    - *repair-step
  examples:
    - logtriage cluster load --into /var/lib/weaviate --yes node1
  statuses: *of-repair-step

- command: cluster readdress
  summary: give nodes new IP addresses if their addresses were swapped
  discussion:
    - >-
      If addresses are swapped, or nodes still try to join after a minute, this stops all nodes,
      blocks their addresses with temporary containers, and starts them again. If one then stays
      outside, it restarts the leader.
    - *repair-step
  examples:
    - logtriage cluster readdress --yes
  statuses: *of-repair-step

- command: cluster rebuild-index
  summary: rebuild vector indexes that miss objects
  discussion:
    - >-
      Tests the indexes, stops the project's clients, recreates the affected nodes with
      ASYNC_INDEXING, rebuilds the indexes, and recreates the nodes without that setting when all
      queues are empty. Vector search in these collections finds nothing meanwhile. A replica that a
      rebuild does not fix is moved aside and filled again. No object and none of your files is
      changed.
    - *repair-step
  examples:
    - logtriage cluster rebuild-index --yes
  statuses: *of-repair-step

- command: cluster recover
  summary: copy the data that was set aside into the cluster
  discussion:
    - >-
      Opens the folder before-repair of each named node as a temporary node, and copies from all in
      one run, so that the newest version of an object wins. It fails unless each collection and
      each shard that set-aside listed is in the cluster, or was read and compared. What clients
      wrote meanwhile stays.
    - *repair-step
  examples:
    - logtriage cluster recover --to node1 --yes node2 node3
  statuses: *of-repair-step

- command: cluster rejoin
  summary: wait for nodes, and reconnect one that stays alone
  discussion:
    - >-
      A node without CLUSTER_JOIN contacts nobody after a restart. If it is not ready after 40
      seconds, this restarts another node, but none whose data is on a tmpfs.
    - *repair-step
  examples:
    - logtriage cluster rejoin --yes node1
  statuses: *of-repair-step

- command: cluster repair-disk
  summary: bring back nodes whose disk was full
  discussion:
    - >-
      Run it before you free space: it notes the full nodes in full-disk.txt and stops. Run it again
      when there is room: it restarts them, and replaces replicas or rebuilds vector indexes that
      were half written. If space is already free, name the nodes.
    - *repair-step
  examples:
    - logtriage cluster repair-disk --yes
  statuses: *of-repair-step

- command: cluster repair-shards
  summary: move damaged files of shards aside
  discussion:
    - >-
      A replica is moved into the folder damaged only if the other nodes agree on its ids. With
      --collection, they must also have the properties and vectors of all its objects. If it is
      the last copy, only the damaged segment is moved, or the vector index is rebuilt. Without an
      option, the logs say which vector indexes are damaged.
    - *repair-step
  examples:
    - logtriage cluster repair-shards --lengths --yes node2
  statuses: *of-repair-step

- command: cluster restart
  summary: apply the compose file to one node at a time
  discussion:
    - Continues with the next node only when a node is ready and sees all others. It refuses if data is on a tmpfs.
    - If async replication could undo deletes that a stopped node has missed, it starts all nodes as `cluster up` does.
    - *repair-step
  examples:
    - logtriage cluster restart --yes
  statuses: *of-repair-step

- command: cluster restore-names
  summary: give each node the old name that its data belongs to
  discussion:
    - >-
      Reads from each volume which of the old names it can have, and sets CLUSTER_HOSTNAME and
      RAFT_JOIN in the compose file. FILE.before undoes only this edit.
    - *repair-step
  examples:
    - logtriage cluster restore-names --yes node1 node2 node3
  statuses: *of-repair-step

- command: cluster restore-voters
  summary: write services for voters that were removed
  discussion:
    - >-
      Finds the volume of each named voter, and adds a copy of the remaining service with that
      volume and name. FILE.before undoes only this edit.
    - *repair-step
  examples:
    - logtriage cluster restore-voters --into compose.yaml --yes node2 node3
  statuses: *of-repair-step

- command: cluster save
  summary: save the data of nodes as SERVICE-data.tar
  discussion:
    - >-
      A running node is stopped while it is saved, unless its data is on a tmpfs. The archive must
      hold each shard of the node. An older archive is renamed.
    - *repair-step
  examples:
    - logtriage cluster save --yes node1
  statuses: *of-repair-step

- command: cluster serve-old
  summary: open the data that a repair has set aside
  discussion:
    - >-
      Starts a temporary node on the folder before-repair of each named node, and prints its address
      and the command that removes it.
    - *repair-step
  examples:
    - logtriage cluster serve-old --yes node2
  statuses: *of-repair-step

- command: cluster set-aside
  summary: stop all nodes, and move the data of some aside
  discussion:
    - >-
      Lists each collection and each shard with objects in PROJECT-SERVICE-repair.json, stops the
      project's clients, saves each schema as schema-PORT.json, stops all nodes, and moves the data
      of the named ones into the folder before-repair of their volumes. Nothing is deleted. It
      refuses a cluster that needs no repair, and a repair that could not be finished. `cluster
      verify` starts the clients again.
    - >-
      Before any data moves, it takes a snapshot of all nodes and the compose files, and prints the
      command that restores it. If the snapshot fails, the nodes and clients start again.
    - *repair-step
  examples:
    - logtriage cluster set-aside --yes node2 node3
  statuses: *of-repair-step

- command: cluster shrink
  summary: copy every shard to one node, so that it can run alone
  discussion:
    - >-
      Needs Weaviate 1.32 or later, and mostly REPLICA_MOVEMENT_ENABLED on all nodes. When the node
      has every shard, it prints how to remove the others.
    - *repair-step
  examples:
    - logtriage cluster shrink --yes node1
  statuses: *of-repair-step

- command: cluster start
  summary: start nodes so that one with data becomes the leader
  discussion:
    - >-
      Starts the node that the others join, then the named majority, then all nodes, and waits after
      each.
    - *repair-step
  examples:
    - logtriage cluster start --first node1 --kept node2 --yes node1 node2
  statuses: *of-repair-step

- command: cluster up
  summary: start the project so that nodes keep their IP addresses
  discussion:
    - >-
      Does what `docker compose up -d` does, but starts the nodes first, in the order of their old
      addresses. It refuses an image that is older than a node's container. Other stopped services
      stay stopped, unless a node needs it. If nodes are named, only these get new containers, and
      no client is started.
    - >-
      If a node may have missed deletes, it first sets the deletionStrategy NoAutomatedResolution.
      Without a quorum, it stops the clients for that, and may recreate all nodes twice, even with
      --no-recreate: first with async replication off. Before 1.28.5, the clients stay stopped until
      `cluster fill` has resolved the missed deletes.
    - *repair-step
  examples:
    - logtriage cluster up --yes
  statuses: *of-repair-step

- command: cluster verify
  summary: check for one cluster whose replicas agree and can be read
  discussion:
    - >-
      Waits until all nodes are ready, follow one leader, see each other, have the same collections,
      hold the same ids and versions, and find every object by its vector. It compares the
      properties and vectors of a sample on each replica, or of all objects if a repair has left
      files. It waits while replicas fill, and two minutes for anything else. Then it ends an open
      repair: it checks the data against the list made before the repair, starts the clients again,
      and lists what is lost, left behind or unchecked.
    - *repair-step
  examples:
    - logtriage cluster verify --timeout 60
  statuses:
    0: done, or there was nothing to do
    1: the check failed
    2: usage error
    3: interrupted

- command: cluster wait
  summary: wait until nodes are ready
  discussion:
    - >-
      Waits for the named nodes, or for all. If one does not become ready, it shows its last log
      lines.
    - *repair-step
  examples:
    - logtriage cluster wait node2
  statuses:
    0: done, or there was nothing to do
    1: the check failed
    2: usage error
    3: interrupted

- command: cluster writable
  summary: make read-only shards writable again
  discussion:
    - >-
      Sets read-only shards to READY, if every disk is below its limit. Named nodes are recreated
      instead, unless their data is on a tmpfs.
    - *repair-step
  examples:
    - logtriage cluster writable --yes
  statuses: *of-repair-step

- command: collect
  summary: save container logs and settings as a redacted bundle
  main-options: [--output, --since, --all, --project-name, --no-source]
  discussion:
    - >-
      Writes a bundle for logtriage analyze. By default, it collects the logs of the compose project
      in the current folder. With --all, or if the folder has no compose file, it collects the logs
      of all containers. You can also select containers by name, and another project with -p, -f,
      --env-file and --profile, as in docker compose.
    - >-
      The bundle also contains the output of docker inspect, ps and events, the local compose and
      env files, the files they mount, the configuration files and start scripts in folders they
      mount, and Weaviate API responses. It records the host's memory, disk and clock, and the
      results of read-only checks: listening ports, owners of mounts and free space. A manifest
      lists sizes and errors. For an error it quotes the source code around it, and names those
      files.
    - >-
      If one part fails, the rest is still collected. Secrets, e-mail addresses, telephone numbers and
      public IP addresses are hidden before anything is written. Mounted data files, such as CSV, are
      left out and listed. The bundle is then read back and analysed. Only you can read the file.
  examples:
    - logtriage collect
    - logtriage collect --project shop -o shop.tar.gz
  statuses:
    0: the complete bundle was written
    2: usage error
    3: the engine does not answer, or a part is missing or cannot be read back

- command: compare
  summary: show what is new, gone and changed between two bundles
  discussion:
    - >-
      Analyses both inputs and compares their causes, observations, settings and mounted files. A
      problem is reported as gone only if AFTER contains the kind of evidence that would show it.
    - >-
      The result is one of: fixed, not-shown, better, unchanged, changed, worse, broke, clean.
      not-shown means that AFTER shows no problem but has less evidence than BEFORE.
  examples:
    - logtriage compare monday.tar.gz tuesday.tar.gz
  statuses:
    0: nothing is broken in AFTER
    1: something is broken or unexplained in AFTER
    2: usage error
    3: an input was missing, unreadable or damaged

- command: completions
  summary: print a shell completion script
  discussion:
    - "To enable completion in bash, run: source <(logtriage completions bash)"
    - To install the scripts for all three shells, use logtriage install-docs.
  examples:
    - logtriage completions zsh > _logtriage
  statuses:
    0: success
    2: usage error

- command: compose check
  summary: find errors and risks in a compose file and suggest fixes
  discussion:
    - >-
      Resolves the file as Docker Compose would, then checks it. Also reads the .env file, the
      env_file entries and the mounted files next to it. Each finding gives its location. Nothing is
      started or changed.
    - >-
      Without FILE it checks the files that docker compose would find, in the current folder or
      above it.
  examples:
    - logtriage compose check
    - logtriage compose check docker-compose.yml
  statuses:
    0: no warnings or errors
    1: warnings or errors found
    2: usage error
    3: the file cannot be read

- command: compose fix
  summary: print a unified diff that changes only the given settings
  discussion:
    - >-
      Apply the diff with `patch -p1` or `git apply` in the folder of the compose file. KEY is an
      environment variable (RAFT_JOIN) or a setting (mem_limit, healthcheck.retries, volumes./data).
      If a changed line contains a secret, only the setting is named, unless you pass --no-redact.
  examples:
    - logtriage compose fix docker-compose.yml --set db.mem_limit=1g | patch -p1
  statuses:
    0: the diff was printed, or there is nothing to change
    2: usage error
    3: the file cannot be read, or the diff would show a secret

- command: compose show
  summary: show the resolved settings and where each one comes from
  discussion:
    - >-
      Prints every setting of every service, and where it is defined. Merges, includes, extends and
      variables are resolved first. Later files override earlier ones.
  examples:
    - logtriage compose show docker-compose.yml --service db
  statuses:
    0: success
    2: usage error
    3: the file cannot be read

- command: edit
  summary: make the edits that a script of logtriage fix lists
  discussion:
    - >-
      The script of logtriage fix calls it for a running stack, where a line holds a secret, or
      where a file has Windows line ends. It reads the edits from standard input: @ FILE:LINE, and
      below it lines marked as in a diff. {{*}} matches any text; {{1}} matches it too, and writes
      it into a new line. @ FILE:LF gives a file Unix line ends.
    - >-
      It changes all files or none, and only below the current folder. They keep their line ends,
      owner and mode. logtriage fix --undo restores them.
    - >-
      Lines that begin with = are the plan of a script. It checks them against the running stack,
      and stops or asks where logtriage fix --apply would.
  examples:
    - logtriage edit < edits.txt
  statuses:
    0: the files have the edits
    1: an edit does not fit; nothing was changed
    2: usage error
    3: a file cannot be read or written

- command: errors
  summary: list the errors and warnings by kind, with counts
  main-options: [--since, --until, --service, --grep, --json, --timezone]
  discussion:
    - &source >-
      SOURCE is what analyze takes: a folder, a bundle, a log file, - for standard input, or the
      name of a container, a service or a project. Without one, it is piped input or else the
      compose project of this folder.
    - >-
      Each row shows the innermost error message, and the last stack frame in application code. It
      is marked as new if the log has no such error before --since, or else before the service's
      last start.
    - *zones
  examples:
    - logtriage errors
    - logtriage errors --since 14:25 --timezone local
    - logtriage errors --service api --since 10m
  statuses: &of-records
    0: success
    2: usage error
    3: an input was missing or damaged, or has no line in that time

- command: explain
  summary: explain an ID that a report shows in brackets
  discussion:
    - >-
      Shows what a cause or finding means, what counts as evidence for it, and what to be careful
      about. It reads no logs. To see how a cause was weighed for your stack, use logtriage analyze
      --explain ID.
  examples:
    - logtriage explain postgres/auth-failed
  statuses:
    0: success
    2: usage error or unknown ID

- command: fix
  summary: print the repair as a script, or apply it and check it
  main-options: [--apply, --yes, --undo, --patch, --ask]
  discussion:
    - >-
      INPUT is what analyze takes; without it, the compose project in the current folder. Without
      --apply nothing is changed.
    - >-
      --apply needs a compose project whose files are on this machine. It applies only
      confirmed and likely causes, one at a time. It stops where a new container would also get
      other changes, or would lose data, and says how to continue. It rolls back an edit that has
      not helped, and also after Ctrl-C, SIGTERM or a closed terminal.
    - >-
      --yes only corrects how a server is reached, a misspelling or the syntax of a mounted file, or
      raises a limit. To remove or restore a setting, confirm at the prompt or add --revert. You
      always have to confirm a switch to another server, database or user, a rerun of a job, a
      restart of a running database, a change of file ownership, and any change to a service that is
      not failing.
    - >-
      Where no rule has a repair, --patch tries your diff, and --ask that of a language model, up to
      three times. --yes confirms your own patch unless it has a danger warning; it never confirms a
      model's diff. The commands of an answer are never run. Before a diff or a migration runs, the
      stored data is copied to a snapshot, which briefly pauses the containers that write it.
  examples:
    - logtriage fix
    - logtriage fix --apply
    - logtriage fix --apply --patch answer.txt
    - logtriage fix --apply --ask llm
    - logtriage fix --undo
  statuses:
    0: the script was printed, the stack is repaired, or nothing is broken
    1: no repair is known or was applied, or the stack is still broken
    2: usage error
    3: an input cannot be read, or the repair is not verified yet

- command: inspect-input
  summary: show which parts of logs and archives can be read
  discussion:
    - >-
      PATH is a folder, a log, an archive, or - for standard input. Nothing is analysed. The table
      shows what was recognised, counted, damaged, truncated or skipped. --lines is faster: it reads
      each file once, and shows neither records nor clock skew.
  examples:
    - logtriage inspect-input bundle.tar.gz
    - logtriage inspect-input logs/ --format json
  statuses:
    0: everything was read
    2: usage error
    3: something could not be read

- command: install-docs
  summary: install the manual page and shell completions
  discussion:
    - >-
      DIR is a prefix such as /usr/local or ~/.local. The files are written to these folders under
      DIR: share/man/man1, share/bash-completion/completions, share/zsh/site-functions and
      share/fish/vendor_completions.d. The path of each file is printed.
  examples:
    - logtriage install-docs ~/.local
  statuses:
    0: success
    2: usage error
    3: a file cannot be written

- command: mcp
  summary: serve the diagnosis to a coding assistant
  discussion:
    - >-
      A server of the Model Context Protocol on standard input and output; the assistant starts it.
      Its tools are diagnose, log_lines, stack, file, explain and plan_fix. An answer has about
      3,000 tokens at most, and its redaction cannot be turned off.
    - >-
      It reads files only below the FOLDERs (default: the current folder). It reads the logs and
      settings of any container. It changes nothing without --allow-fix.
  examples:
    - logtriage mcp
    - logtriage mcp ~/shop --allow-fix
  statuses:
    0: the input has ended
    2: usage error
    3: the server cannot start

- command: memory
  summary: list or delete the data that logtriage has saved
  discussion:
    - >-
      When a service is healthy, logtriage saves its compose, env and small mounted files, with
      hashes in place of secrets, to show and revert a later change. They expire after 30 days
      without use. It also keeps the redacted evidence of
      incidents for 30 days. LOGTRIAGE_NO_REMEMBER=1 switches both off.
      A repair keeps copies for --undo, snapshots, and the files that it saves from a container.
      PROJECT is a name or a folder; without it, all projects are meant.
  examples:
    - logtriage memory
    - logtriage memory --forget shop
  statuses:
    0: success
    2: usage error
    3: a file cannot be deleted

- command: merge
  summary: merge the part files from scan and diagnose the result
  discussion:
    - >-
      The report is the same as from running analyze on all the logs at once. With --reproducible,
      it is identical byte for byte, except for the numbers of hidden values. A secret that one part
      labels is hidden in all parts.
  examples:
    - logtriage merge a.part b.part --compose docker-compose.yaml
  statuses: *of-analysis

- command: patterns check
  summary: check pattern files against their examples and each other
  discussion:
    - >-
      PATH is a folder of patterns, or one file or subfolder in it. The default is ./.logtriage,
      else ./Patterns.
    - Also reports findings and {names} that a cause refers to and that do not exist.
    - >-
      Warns about a signature that can head a report and has no advice. In a folder with a file
      named .strict, that is a problem.
  examples:
    - logtriage patterns check .logtriage
  statuses: &of-patterns
    0: success
    1: no match, or problems found
    2: usage error

- command: patterns count
  summary: count the lines that contain each signature literal
  discussion:
    - Literals are the fixed strings that logtriage searches for before it matches signatures.
    - >-
      For each literal, prints the number of lines that contain it, a tab and the literal. Without
      FILE, prints only the literals.
    - A literal that occurs in many lines slows down the analysis.
  examples:
    - logtriage patterns count app.log
  statuses: *of-patterns

- command: patterns explain
  summary: show how a line is parsed, the rules that match it, and near misses
  examples:
    - "logtriage patterns explain 'FATAL:  sorry, too many clients already'"
  statuses: *of-patterns

- command: patterns list
  summary: list the rules whose ID or title contains all the given words
  examples:
    - logtriage patterns list raft leader
  statuses: *of-patterns

- command: patterns new
  summary: draft a rule from a log line
  discussion:
    - >-
      Fill in meaning and fix, and save the draft as .logtriage/NAME.yaml beside the compose file.
      The next report shows them as headline and fix.
  examples:
    - logtriage patterns new app.log:12
  statuses: *of-patterns

- command: patterns path
  summary: print the pattern folders in use
  examples:
    - logtriage patterns path
  statuses: *of-patterns

- command: patterns show
  summary: show one rule and what it means
  examples:
    - logtriage patterns show weaviate/raft/leader-elected
  statuses: *of-patterns

- command: probe
  summary: write, read and delete a test record in a Weaviate cluster
  discussion:
    - >-
      Measures how long the cluster takes to acknowledge the write, and when the record appears on
      each node. Then deletes the record and checks that it is gone from every node.
    - >-
      The record always has the same ID, so if a run is killed, the next run cleans up. The probe
      does not run if the cluster is split, there is no leader, or the nodes disagree.
  examples:
    - logtriage probe --collection Article --yes
  statuses:
    0: the record reached all replicas and was deleted
    1: a step failed, or the probe was refused
    2: usage error
    3: no node answers

- command: redact
  summary: print a log or a settings file without its secrets
  discussion:
    - >-
      Replaces secrets and personal data with placeholders such as <password-1>, as in a ticket. The
      input is read twice, so a password recognised in one line is also hidden in all other lines. The
      number of hidden values is printed to standard error.
    - >-
      Compressed files (gzip, zstd, xz, bzip2) and UTF-16 are written as plain UTF-8. Archives and
      other binary content are refused, and nothing is written.
  examples:
    - docker logs app 2>&1 | logtriage redact - > app.log
  statuses:
    0: success
    2: usage error
    3: the file is no text or cannot be read, or an output cannot be written

- command: scan
  summary: read logs into a part file for logtriage merge
  discussion:
    - >-
      Scan different logs, or ranges of one log, then combine the part files with logtriage merge.
      You can merge in any order and in any number of steps. The report is the same as from a single
      run, except that hidden values are not numbered (<password>). Later releases can still read
      the part files.
  examples:
    - logtriage scan logs/ -o logs.part
    - logtriage scan big.log --range 0-500000000 -o 0.part
  statuses:
    0: the part was written
    2: usage error
    3: an input was missing, unreadable or damaged

- command: schema
  summary: print the JSON Schema of the JSON report
  examples:
    - logtriage schema > report.schema.json
  statuses:
    0: success
    2: usage error

- command: stats
  summary: count requests and jobs, with failures and durations
  main-options: [--sort, --by, --top, --service, --since, --timezone]
  discussion:
    - *source
    - >-
      A request has failed if its status is 500 or above. Counts are exact; the median and the 95th
      percentile are within 6.25%. Below a row are the times at which its requests or jobs failed,
      were slow, or paused.
    - >-
      Rows with failures or slow periods come first. --sort orders the rows of each service, and the
      services by their first row.
    - *zones
  examples:
    - logtriage stats --sort duration
    - logtriage stats --sort failures --since 10m
    - logtriage stats bundle.tar.gz --by client --where 'status>=400' --since 1h
  statuses:
    0: success
    2: usage error
    3: an input was missing or damaged, or no line has the field

- command: templates
  summary: group similar log lines into templates and count them
  discussion:
    - "<*> marks a variable part, such as a number, ID, address, path or name."
  examples:
    - logtriage templates app.log --limit 20
  statuses: *of-templates

- command: view
  summary: show the log lines of all services in chronological order
  main-options: [--errors, --grep, --where, --service, --since, --follow, --timezone]
  discussion:
    - *source
    - >-
      Stack traces are kept together. Container starts, exits and kills appear between the lines,
      marked ***. A request is shown as one row; other JSON and logfmt records are shown as a
      message with fields. A line without a time follows the line before it.
    - *zones
    - >-
      --follow takes containers and uncompressed log files. Lines appear up to two seconds late, so
      that a label in the next lines still hides a secret. Without --follow, a pipe is read to its
      end first. One that stays open is followed on a terminal, and after ten seconds into a pipe.
  examples:
    - logtriage view --errors
    - logtriage view --since 14:03 --until 14:05 --timezone local
    - logtriage view -f --where 'level>=warning'
    - logtriage view bundle.tar.gz --service db --grep timeout --context 2
  statuses: *of-records

- command: watch
  summary: follow containers and report problems as they happen
  main-options: [--notify, --report, --for, --plain, --project-name]
  discussion:
    - >-
      Follows Docker events and the logs of all containers, or only of the containers or compose
      services that you name. -p, -f, --env-file and --profile select one project, as in docker
      compose. Containers created or started later are added automatically.
    - >-
      A finding appears within a second of its log line, or within three beside a line that may
      contain a secret. The diagnosis describes the current state
      and is shown whenever it changes. On exit, watch prints the full diagnosis, or writes it to
      the --report file.
    - >-
      On a terminal, watch shows a screen with one line per service, the diagnosis and the newest
      findings. Up and Down select a service, Enter shows its log lines, Esc goes back, r writes the
      report, ? lists the keys and q quits. With --plain, or if the output is not a terminal, it
      prints lines instead.
    - >-
      --on-finding runs a program for each finding, without a shell. Any words after the program
      name are passed as arguments. The limits are 4 runs at once, 10 seconds per run and 60 runs
      per minute.
    - >-
      --notify runs a program without a shell; quotes keep the words of an argument together. A
      crash loop sends one message, and a deployment sends none. A delivery that fails or takes more
      than 30 seconds is tried again.
    - "To read standard input, use: docker compose up | logtriage watch -"
    - watch sends only read-only commands to the engine.
  examples:
    - logtriage watch
    - logtriage watch --project shop --report shop.html
    - logtriage watch -f dev.yaml --env-file dev.env
    - logtriage watch api --for 10m --exit-on likely
    - logtriage watch --format jsonl --on-finding ./notify
    - logtriage watch --notify 'curl -fsS --data-binary @- https://ntfy.sh/TOPIC'
  statuses:
    0: nothing is broken at the end
    1: something is broken or unexplained
    2: usage error
    3: >-
      the engine does not answer, the name was not found, the report cannot be written, or
      --notify-test failed

- command: yaml
  summary: show how a YAML file is read
  discussion:
    - Prints each document as JSON on one line.
  examples:
    - logtriage yaml docker-compose.yml
  statuses:
    0: success
    2: usage error
    3: the file cannot be read or is not valid YAML
