# A citizen who keeps registering companies, and the checks that no application is lost or duplicated.
# The file "acknowledged" has a line for each: serial number, case number, ledger entry, and seconds waited.
# shellcheck shell=bash disable=SC2154

as() { http --user "$1:$CHANCERY_PASSWORD" "${@:2}"; }
acknowledged() { wc -l <acknowledged; }

# Submits one application, trying each node in turn with the same idempotency key.
apply() {
  local serial=$1 attempt=$1 started=$SECONDS entry
  jq --arg name "乌鲁木齐云杉${serial}软件有限公司" '{variables: (.companyName = $name | map_values({value: .}))}' \
    "$scripts/application.json" >request.json
  until entry=$(as citizen "$(url "${nodes[attempt % 3]}")/engine-rest/process-definition/key/est/start" \
    --json @request.json --header "Idempotency-Key: $serial" --output response.json --write-out '%header{chancery-leaf}'); do
    attempt=$((attempt + 1))
    sleep 0.5
  done
  echo "$serial $(jq -r .businessKey response.json) ${entry:--} $((SECONDS - started))" >>acknowledged
}

start_load() {
  touch acknowledged load.running
  while [ -f load.running ]; do apply "$(acknowledged)"; sleep 1; done 2>>load.log &
  load_pid=$!
  await_progress
}

stop_load() {
  rm load.running
  await has_exited "$load_pid"
}

has_exited() { ! kill -0 "$1"; }
has_acknowledged() { (($(acknowledged) >= $1)); }
await_progress() { await has_acknowledged $(($(acknowledged) + 6)); }

# Every node has each acknowledged case with its personal data, and no other case.
check_cases() {
  local node serial number
  for node in "${nodes[@]}"; do
    await has_all_cases "$node"
    while read -r serial number _; do
      as citizen "$(url "$node")/api/cases/$number" >case.json || fail "node $node has lost $number"
      grep "云杉${serial}软件" case.json | grep -q 王经办 || fail "node $node has lost the data of $number"
    done <acknowledged
  done
}

has_all_cases() {
  as ann "$(url "$1")/engine-rest/history/process-instance/count?processDefinitionKey=est" |
    jq -e ".count, .count == $(acknowledged)"
}

# Saves the receipt of the newest application, and verifies it with the policy that requires the outside witnesses.
check_receipt() {
  local entry
  entry=$(awk '$3 != "-" { entry = $3 } END { print entry }' acknowledged)
  await http "$(url $balancer)/api/receipts/$entry" --output "$1"
  chancery verify "$1" --policy "$(data 1)/witnesses.policy" >>commands.log || fail "$1 is not valid"
}
