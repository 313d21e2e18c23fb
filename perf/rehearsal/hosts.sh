# The rehearsal's machines. Each has a network namespace, a directory host-N, and nginx for TLS.
# shellcheck shell=bash

nodes=(1 2 3)
witnesses=(4 5)
balancer=6

address() { echo "10.78.0.$1"; }
url() { echo "https://$(address "$1")"; }
on() { nsenter --net="/run/netns/host-$1" "${@:2}"; }
http() { curl --silent --show-error --fail-with-body --cacert tls.crt --max-time 60 "$@"; }

fail() { echo "FAILED: $*. The logs are in $PWD." >&2; exit 1; }

# Repeats a command until it succeeds, for at most ten minutes.
await() {
  local deadline=$((SECONDS + 600))
  until "$@" >await.log 2>&1; do
    ((SECONDS < deadline)) || fail "timed out on '$*': $(cat await.log)"
    sleep 2
  done
}

create_hosts() {
  local host names='' servers=''
  mount -t tmpfs tmpfs /run
  ip link set lo up
  ip link add lan up type bridge
  ip address add "$(address 254)/24" dev lan
  for host in "${nodes[@]}" "${witnesses[@]}" $balancer; do
    mkdir "host-$host"
    ip netns add "host-$host"
    ip link add "port-$host" up master lan type veth peer name eth0 netns "host-$host"
    on "$host" ip address add "$(address "$host")/24" dev eth0
    on "$host" ip link set eth0 up
    on "$host" ip link set lo up
    names+=,IP:$(address "$host")
  done

  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=rehearsal -addext "subjectAltName=${names#,}" \
    -keyout tls.key -out tls.crt 2>/dev/null
  "$JAVA_HOME/bin/keytool" -importcert -noprompt -file tls.crt -keystore trust.p12 -storepass public 2>/dev/null
  export JAVA_OPTS="${JAVA_OPTS:-} -Djavax.net.ssl.trustStore=$PWD/trust.p12 -Djavax.net.ssl.trustStorePassword=public"

  for host in "${nodes[@]}" "${witnesses[@]}"; do start_proxy "$host" http 'server 127.0.0.1:8080;'; done
  for host in "${nodes[@]}"; do servers+="server $(address "$host"):443 max_fails=0;"; done
  start_proxy $balancer https "ip_hash; $servers"
}

# As in docs/how-to/run-in-production.md: HOST SCHEME UPSTREAM.
start_proxy() {
  cat >"host-$1/nginx.conf" <<CONF
pid /run/nginx-$1.pid;
events {}
http {
  access_log off;
  upstream backend { $3 }
  server {
    listen 443 ssl;
    ssl_certificate $PWD/tls.crt;
    ssl_certificate_key $PWD/tls.key;
    ssl_protocols TLSv1.2 TLSv1.3;
    location / {
      proxy_pass $2://backend;
      proxy_next_upstream error timeout http_502 http_503;
      proxy_set_header Host \$http_host;
      proxy_set_header X-Forwarded-Proto \$scheme;
      proxy_set_header X-Forwarded-For \$proxy_add_x_forwarded_for;
      proxy_set_header X-Forwarded-Host "";
      proxy_set_header X-Forwarded-Port \$server_port;
      proxy_http_version 1.1;
      proxy_set_header Upgrade \$http_upgrade;
      proxy_set_header Connection \$http_connection;
    }
  }
}
CONF
  on "$1" nginx -c "$PWD/host-$1/nginx.conf" -e "$PWD/host-$1/nginx.log"
}

postgres() { on "$1" runuser -u postgres -- env PGHOST="$PWD/host-$1/postgres" "$(pg_config --bindir)/$2" "${@:3}"; }

# Gives a node an empty disk and an empty database, as in docs/how-to/use-postgresql.md.
create_storage() {
  local database=$PWD/host-$1/postgres
  mount --mkdir -t tmpfs -o size=1500m tmpfs "host-$1/disk"
  install -d -o postgres "$database"
  postgres "$1" initdb --auth-local peer --auth-host scram-sha-256 --no-sync "$database"
  postgres "$1" pg_ctl start -D "$database" -l "$database/log" -o "-k $database"
  postgres "$1" psql <<<"create user chancery password '$(cat database.secret)'"
  postgres "$1" createdb --owner chancery --encoding UTF8 --template template0 chancery
} >>storage.log

destroy_storage() {
  postgres "$1" pg_ctl stop -D "host-$1/postgres" -m immediate
  rm -r "host-$1/postgres"
  umount --lazy "host-$1/disk"
} >>storage.log
