# The rehearsal's steps. Each follows the guide in docs/how-to that its comment names.
# shellcheck shell=bash disable=SC2154

release=current
declare -a node_pid

chancery() { "$release/bin/chancery" "$@"; }
data() { echo "$PWD/host-$1/disk/node"; }
is_ready() { http "$(url "$1")/actuator/health/readiness"; }
is_healthy() { http "$(url "$1")/actuator/health"; }
is_unhealthy() { ! is_healthy "$1"; }
await_nodes() { local node; for node in "${nodes[@]}"; do await is_healthy "$node"; done; }

start_node() {
  nsenter --net="/run/netns/host-$1" "$release/bin/chancery" run --data "$(data "$1")" >>"host-$1/node.log" 2>&1 &
  node_pid[$1]=$!
  disown
}

stop_node() {
  kill -s "$2" "${node_pid[$1]}"
  await has_exited "${node_pid[$1]}"
}

# install.md. The next release is this one with a further schema version.
install_releases() {
  local schema=org/chancery/engine/schema/core
  mkdir -p current "patch/$schema"
  tar -xzf "$distribution" -C current --strip-components=1
  cp -a current next
  next_schema=$(for jar in next/lib/dependencies/*.jar; do unzip -Z1 "$jar"; done |
    sed -n 's|^org/chancery/engine/schema/core/version-\(.*\)\.sql$|\1|p' | sort -n | awk 'END { print $1 + 1 }')
  cat >"patch/$schema/version-$next_schema.sql" <<'SQL'
create table CH_REHEARSAL (ID_ varchar(64) not null primary key);
alter table ACT_RU_TASK add column REHEARSAL_ varchar(64);
create index CH_IDX_REHEARSAL on ACT_RU_TASK (REHEARSAL_);
SQL
  "$JAVA_HOME/bin/jar" --update --file next/lib/dependencies/engine-kernel-*.jar -C patch "$schema/version-$next_schema.sql"
}

# shellcheck disable=SC2034
configure() {
  local name
  for name in keystore database witness; do (umask 077; openssl rand -base64 32 >$name.secret); done
  age-keygen -o backup.key 2>/dev/null
  set -a
  SPRING_PROFILES_ACTIVE=prod
  CHANCERY_ORIGIN=permits.example/main
  CHANCERY_KEYSTORE_SECRETFILE=$PWD/keystore.secret
  CHANCERY_BACKUP_RECIPIENT=$(age-keygen -y backup.key)
  CHANCERY_PASSWORD=$(openssl rand -hex 16)
  # Unlike an office: administrators have no second factor, and one client sends all requests.
  CHANCERY_LOGIN_SECONDFACTORROLES=AUDITOR
  CHANCERY_FILINGSPERHOUR=100000
  CHANCERY_HTTP_EXEMPTADDRESSES=$(address 254)
  set +a
}

# run-a-cluster.md, "Use separate machines".
create_cluster() {
  local node administrator
  "$release/bin/chancery" cluster 3 --data new >cluster.log 2>&1 &
  await grep 'nodes are ready' cluster.log
  kill $!
  await has_exited $!
  for node in "${nodes[@]}"; do sed -i "s/^voter-$node [^ ]*/voter-$node $(address "$node"):9860/" new/*/cluster; done
  for administrator in ann bob; do chancery recover-admin $administrator --data new/node-1; done >invitations
  export CHANCERY_DATABASE_KIND=postgres CHANCERY_DATABASE_USER=chancery CHANCERY_DATABASE_PASSWORDFILE=$PWD/database.secret
  export CHANCERY_DATABASE_URL=jdbc:postgresql://127.0.0.1:5432/chancery
}

# run-a-witness.md. Arguments: the directory of the nodes.
start_witnesses() {
  local host
  for host in "${witnesses[@]}"; do
    nsenter --net="/run/netns/host-$host" "$release/bin/chancery" witness \
      --org "court-$host.example/witness" --log "$(url $balancer)" \
      --key-file "$1/node-1/log.vkey" --data "host-$host/witness" --secret-file witness.secret --listen 8080 \
      >"host-$host/witness.log" 2>&1 &
    node_pid[$host]=$!
    disown
    await http "$(url "$host")/status"
  done
}

# Moves DIRECTORY/node-N to the machines, and makes receipts require both outside witnesses.
distribute_nodes() {
  local node host
  for node in "${nodes[@]}"; do
    create_storage "$node"
    mv "$1/node-$node" "$(data "$node")"
    sed -i '/^quorum /d' "$(data "$node")/witnesses.policy"
    for host in "${witnesses[@]}"; do
      echo "witness court-$host $(cat "host-$host/witness/witness.vkey") $(url "$host")" >>"$(data "$node")/witnesses.policy"
      sed -i "/^needed /i judge court-$host $(cat "host-$host/witness/lawfulness.vkey")" "$(data "$node")/certification.policy"
    done
    printf 'group everyone all witnesses %s\nquorum everyone\n' "${witnesses[*]/#/court-}" >>"$(data "$node")/witnesses.policy"
  done
}

start_cluster() {
  local node
  start_witnesses new
  distribute_nodes new
  for node in "${nodes[@]}"; do start_node "$node"; done
  await_nodes
}

# manage-users.md.
create_users() {
  accept_invitations <invitations
  add_user citizen --name Citizen --department public --role applicant
  add_user clara --name Clara --department amr --role clerk
  add_user dan --name Dan --department amr --role clerk
}

# Arguments: the username and the options of the account.
add_user() {
  local added change code
  added=$(chancery user add "$@" --user ann --url "$(url 1)")
  change=$(grep -oP "approve $1 \K\w+" <<<"$added")
  code=$(chancery user approve "$1" "$change" --user bob --url "$(url 1)" | grep -oE '(\w{4}-){3}\w{4}')
  accept_invitations "$code" <<<"$added"
}

# use-registers.md. The application form accepts only the districts and banks in these registers.
load_registers() {
  local register loads load
  for register in districts banks; do
    loads=$(url 1)/api/registers/$register/loads
    load=$(as clara "$loads?fileName=$register.csv" --header 'Content-Type: text/csv' \
      --data-binary "@$scripts/../../process-models/business-registration/demo/$register.csv" | jq -r .load)
    as dan "$loads/$load/approve" --json '{}' >/dev/null
  done
}

# Argument: the second administrator's code, if the invitation has one.
accept_invitations() {
  local link
  grep -o '/invitation#[^ ]*' | while read -r link; do
    "$JAVA_HOME/bin/java" -cp "$scripts/../target/classes:current/lib/chancery.jar" org.chancery.perf.InvitationAcceptor \
      "$(url 1)$link" "$(mktemp -d -p .)" "${1:-}"
  done
}

# upgrade.md and change-cluster-membership.md.
upgrade_under_load() {
  local node
  release=next
  for node in "${nodes[@]}"; do
    stop_node "$node" TERM
    start_node "$node"
    await is_ready "$node"
    await_progress
  done
  administer 1 ann propose "upgrade $next_schema"
  administer 2 bob confirm "$(as ann "$(url 1)/api/nodes" | jq -r '.proposals[0].number')"
  for node in "${nodes[@]}"; do await has_next_schema "$node"; done
  await_progress
}

administer() { CHANCERY_NODE_TOKEN=$(cat "$(data "$1")/node.token") chancery nodes --url "$(url "$1")" --user "${@:2}" >>commands.log; }
has_next_schema() { as ann "$(url "$1")/api/nodes" | jq -e ".version.inForce == $next_schema"; }
metrics() { http --oauth2-bearer "$(cat "$(data "$1")/node.token")" "$(url "$1")/actuator/prometheus"; }

find_leader() {
  for leader in "${nodes[@]}"; do
    if metrics "$leader" | grep '^chancery_leader.* 1'; then return; fi
  done
  return 1
}

# The node cannot reach the others for longer than its start-up timeout, while they keep working.
restart_without_a_quorum() {
  stop_node 1 KILL
  mv host-1/node.log host-1/killed-node.log
  on 1 ip route add blackhole "$(address 2)"
  on 1 ip route add blackhole "$(address 3)"
  start_node 1
  await grep 'Waiting for a majority' host-1/node.log
  await_progress
  on 1 ip route flush type blackhole
  await_nodes
}

# monitor.md, "Free disk space". The node must recover without a restart.
fill_the_leaders_disk() {
  await find_leader
  cat /dev/zero >"host-$leader/disk/filler" 2>/dev/null || true
  await is_unhealthy "$leader"
  await_progress
  rm "host-$leader/disk/filler"
  await_nodes
  await_progress
}

# back-up-and-restore.md. A restore loses what was recorded after the backup, so the load stops before the last one.
back_up() {
  backup_node
  stop_load
  check_cases
  check_receipt before.receipt
  cp "$(data 1)/witnesses.policy" before.policy
  backup_node
}

backup_node() { on 2 "$release/bin/chancery" backup backup --data "$(data 2)" --subject-keys subject-keys >>commands.log; }

lose_all_nodes() {
  local node
  for node in "${nodes[@]}"; do stop_node "$node" KILL; done
  for node in "${nodes[@]}"; do destroy_storage "$node"; done
}

# Nodes also write while idle, so the outside witnesses may have signed an entry after the backup. They must be replaced.
restore_cluster() {
  local node host
  chancery restore backup --identity backup.key --subject-keys subject-keys --cluster --data restored >>commands.log
  for host in "${witnesses[@]}"; do
    stop_node "$host" TERM
    mv "host-$host/witness" "host-$host/retired-witness"
  done
  start_witnesses restored
  distribute_nodes restored
  for node in "${nodes[@]}"; do start_node "$node"; done
  await_nodes
}

check_restored_cluster() {
  start_load
  stop_load
  check_cases
  check_receipt after.receipt
  chancery verify before.receipt --policy before.policy >>commands.log
  http "$(url $balancer)/api/receipts/$(sed -n 's/^index //p' before.receipt)" --output restored.receipt
  cmp <(sed -n 2p before.receipt) <(sed -n 2p restored.receipt) # the record
}

# audit-and-repair.md.
audit_a_database() {
  stop_node 3 TERM
  on 3 "$release/bin/chancery" audit --data "$(data 3)" >>commands.log || (($? == 4)) # 4: it matches, but is behind
}
