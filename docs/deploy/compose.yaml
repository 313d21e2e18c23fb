# One node on PostgreSQL, behind Caddy, which obtains a certificate for CHANCERY_HOST. In this directory of a fresh clone:
#   echo CHANCERY_HOST=permits.example > .env
#   docker compose build
#   install -d -m 700 /etc/chancery
#   for name in keystore database; do (set -C; openssl rand -base64 32 > /etc/chancery/$name.secret); done
#   chown 10001 /etc/chancery/*.secret && chmod 400 /etc/chancery/*.secret
#   docker compose up -d
# When the node is ready, invite each of two administrators:
#   docker compose exec node /app/bin/chancery recover-admin NAME
# Keep a copy of keystore.secret. Add the settings for mail and backups below (docs/how-to/run-in-production.md).
services:
  node:
    build: {context: ../.., dockerfile: docs/deploy/Containerfile}
    restart: unless-stopped
    stop_grace_period: 1m
    mem_limit: 3g
    depends_on:
      database: {condition: service_healthy}
    environment:
      CHANCERY_ORIGIN: ${CHANCERY_HOST:?}/main
      CHANCERY_MAIL_CONSOLE: https://${CHANCERY_HOST:?}
      CHANCERY_KEYSTORE_SECRETFILE: /run/secrets/keystore
      CHANCERY_DATABASE_KIND: postgres
      CHANCERY_DATABASE_URL: jdbc:postgresql://database/chancery
      CHANCERY_DATABASE_USER: chancery
      CHANCERY_DATABASE_PASSWORDFILE: /run/secrets/database
      SERVER_TOMCAT_REMOTEIP_INTERNALPROXIES: 172.30.78.100/32
    secrets: [keystore, database]
    volumes: ["node:/data"]
    networks: [web, database]

  database:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: chancery
      POSTGRES_PASSWORD_FILE: /run/secrets/database
    healthcheck:
      test: pg_isready --host 127.0.0.1 --username chancery
      interval: 5s
      retries: 24
    secrets: [database]
    volumes: ["database:/var/lib/postgresql/data"]
    networks: [database]

  proxy:
    image: caddy:2
    restart: unless-stopped
    command: 'caddy reverse-proxy --from ${CHANCERY_HOST:?} --to node:8080 --header-up "X-Forwarded-Port: 443"'
    ports: ["80:80", "443:443"]
    volumes: ["certificates:/data"]
    networks:
      web: {ipv4_address: 172.30.78.100}

secrets:
  keystore: {file: /etc/chancery/keystore.secret}
  database: {file: /etc/chancery/database.secret}

volumes: {node: {}, database: {}, certificates: {}}

networks:
  web:
    ipam:
      config: [{subnet: 172.30.78.0/24}]
  database: {internal: true}
